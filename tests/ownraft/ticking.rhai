// A correct Raft in the style of etcd, with PreVote, CheckQuorum and leader stickiness.
// Its only timer is a tick, and it counts ticks to measure timeouts.
// It sends entries only on ticks, and backs off by one entry at a time.

const TICK_MS = 50;
const ELECTION_TICKS = 10;

fn on_start() {
  if this.disk.term == () { this.disk = #{ term: 0, vote: (), log: [], commit: 0, sum: 0, sessions: #{} }; }
  this.follow(());
  this.restart_timeout();
  set_timer("election", 1 + random(TICK_MS));
}

fn on_timer(name) {
  set_timer("election", TICK_MS);
  this.elapsed += 1;
  if this.role == "leader" {
    this.replicate();
    if this.elapsed >= ELECTION_TICKS { this.check_quorum(); }
  } else if this.elapsed >= this.timeout {
    this.start_pre_vote();
  }
}

fn on_request(req) {
  if this.role == "leader" { this.disk.log.push(#{ term: this.disk.term, req: req }); }
}

// A message is an array of its kind, the sender's term, and a body.
fn on_message(from, msg) {
  let kind = msg[0];
  let term = msg[1];
  let body = msg[2];
  if term < this.disk.term {
    if kind in ["pre-vote", "vote", "append"] { this.post(from, "stale", ()); }
    return;
  }
  if kind in ["pre-vote", "vote"] && this.has_live_leader() { return; }
  if term > this.disk.term {
    this.disk.term = term;
    this.disk.vote = ();
    this.follow(());
  }
  switch kind {
    "pre-vote" => if this.is_up_to_date(body) { this.post(from, "pre-voted", ()); },
    "pre-voted" => if this.pre_voting && this.tally(from) { this.start_election(); },
    "vote" => this.consider_vote(from, body),
    "voted" => if this.role == "candidate" && this.tally(from) { this.lead(); },
    "append" => this.accept(from, body),
    "accepted" | "rejected" => if this.role == "leader" { this.track(from, kind, body); },
  }
}

fn post(to, kind, body) { send(to, [kind, this.disk.term, body]); }
fn is_majority(count) { 2 * count > nodes().len() }
fn term_at(index) { if index == 0 { 0 } else { this.disk.log[index - 1].term } }
fn has_live_leader() { this.leader != () && this.elapsed < ELECTION_TICKS }

fn restart_timeout() {
  this.elapsed = 0;
  this.timeout = ELECTION_TICKS + random(ELECTION_TICKS);
}

// Records an answer, and returns whether a majority has now answered.
fn tally(node) {
  if !(node in this.heard) { this.heard.push(node); }
  is_majority(this.heard.len())
}

// Elections

fn follow(leader) {
  this.role = "follower";
  this.leader = leader;
  this.pre_voting = false;
}

fn start_pre_vote() {
  this.follow(());
  this.pre_voting = true;
  this.campaign("pre-vote");
}

fn start_election() {
  this.pre_voting = false;
  this.role = "candidate";
  this.disk.term += 1;
  this.disk.vote = me();
  this.campaign("vote");
}

fn campaign(kind) {
  this.restart_timeout();
  this.heard = [me()];
  let index = this.disk.log.len();
  let last = #{ index: index, term: this.term_at(index) };
  for node in nodes() {
    if node != me() { this.post(node, kind, last); }
  }
}

fn is_up_to_date(last) {
  let index = this.disk.log.len();
  let term = this.term_at(index);
  if last.term == term { last.index >= index } else { last.term > term }
}

fn consider_vote(from, last) {
  if (this.disk.vote ?? from) != from || !this.is_up_to_date(last) { return; }
  this.disk.vote = from;
  this.restart_timeout();
  this.post(from, "voted", ());
}

fn lead() {
  this.role = "leader";
  this.leader = me();
  this.heard = [me()];
  this.restart_timeout();
  this.progress = [];
  this.progress.pad(nodes().len(), #{ prev: this.disk.log.len(), matched: 0 });
  this.disk.log.push(#{ term: this.disk.term });
}

fn check_quorum() {
  if !is_majority(this.heard.len()) { this.follow(()); }
  this.heard = [me()];
  this.restart_timeout();
}

// Replication

fn replicate() {
  for node in nodes() {
    if node == me() { continue; }
    let prev = this.progress[node].prev;
    this.post(node, "append", #{
      prev: prev, prev_term: this.term_at(prev),
      entries: this.disk.log.extract(prev), commit: this.disk.commit,
    });
  }
}

fn accept(from, body) {
  this.follow(from);
  this.elapsed = 0;
  let index = body.prev;
  if index > this.disk.log.len() || this.term_at(index) != body.prev_term {
    this.post(from, "rejected", index);
    return;
  }
  for entry in body.entries {
    index += 1;
    if index <= this.disk.log.len() && this.term_at(index) == entry.term { continue; }
    this.disk.log.truncate(index - 1);
    this.disk.log.push(entry);
  }
  this.commit_to(min(body.commit, index));
  this.post(from, "accepted", index);
}

fn track(from, kind, index) {
  this.tally(from);
  if index <= this.progress[from].matched { return; }
  if kind == "rejected" {
    if index == this.progress[from].prev { this.progress[from].prev -= 1; }
    return;
  }
  this.progress[from] = #{ prev: index, matched: index };
  let copies = 1;
  for peer in this.progress {
    if peer.matched >= index { copies += 1; }
  }
  if is_majority(copies) && this.term_at(index) == this.disk.term { this.commit_to(index); }
}

// The state machine is on disk with the commit index, so a restart replays nothing.
fn commit_to(index) {
  while this.disk.commit < index {
    let req = this.disk.log[this.disk.commit].req;
    this.disk.commit += 1;
    if req == () { continue; }
    if req.op == "deposit" && req.seq > (this.disk.sessions[req.client] ?? -1) {
      this.disk.sessions[req.client] = req.seq;
      this.disk.sum += req.amount;
    }
    if this.role == "leader" { reply(req, this.disk.sum); }
  }
}
