const HEARTBEAT_MS = 50;

fn on_start() {
  this.term = 0;
  this.vote = ();
  this.log = [];
  this.role = "follower";
  this.commit = 0;
  reset_election_timer();
}

fn on_timer(name) {
  if name == "election" {
    // Unless this node leads, start an election.
    reset_election_timer();
  }
  // A leader needs a second timer, for its heartbeats.
}

fn on_message(from, msg) {
  // Handle requests for votes, votes and heartbeats.
  // You choose their format. For example:
  //   send(from, #{ kind: "vote", term: this.term });
}

fn reset_election_timer() {
  set_timer("election", 150 + random(150));
}
