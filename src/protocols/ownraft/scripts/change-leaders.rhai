const HEARTBEAT_MS = 50;
const BATCH = 8;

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
    reset_election_timer();
    if this.role != "leader" { this.start_election(); }
  } else if this.role == "leader" {
    this.send_appends();
  }
}

fn on_request(req) {
  // Without a reply, the client tries the next node.
  if this.role != "leader" { return; }
  this.log.push(#{ term: this.term, req: req });
  this.send_appends();
}

fn on_message(from, msg) {
  if msg.term > this.term {
    this.term = msg.term;
    this.vote = ();
    this.role = "follower";
  }
  if msg.term < this.term {
    send(from, #{ kind: "newer_term", term: this.term });
    return;
  }
  switch msg.kind {
    "request_vote" => this.on_request_vote(from, msg),
    "vote" => this.on_vote(from),
    "append" => this.on_append(from, msg),
    "appended" => this.on_appended(from, msg),
  }
}

// Elections

fn reset_election_timer() {
  set_timer("election", 150 + random(150));
}

fn is_majority(count) {
  count > nodes().len() / 2
}

fn start_election() {
  this.role = "candidate";
  this.term += 1;
  this.vote = me();
  this.voters = [me()];
  let last = this.log.len();
  for node in nodes() {
    if node == me() { continue; }
    send(node, #{
      kind: "request_vote", term: this.term,
      last: last, last_term: this.term_at(last),
    });
  }
}

fn on_request_vote(from, msg) {
  if this.vote != () && this.vote != from { return; }
  // The candidate's log must be at least as up to date.
  let last = this.log.len();
  let last_term = this.term_at(last);
  if msg.last_term < last_term { return; }
  if msg.last_term == last_term && msg.last < last { return; }
  this.vote = from;
  reset_election_timer();
  send(from, #{ kind: "vote", term: this.term });
}

fn on_vote(from) {
  if this.role != "candidate" { return; }
  if from !in this.voters { this.voters.push(from); }
  if !is_majority(this.voters.len()) { return; }
  this.role = "leader";
  // The paper's nextIndex and matchIndex, by node.
  this.next = [];
  this.matched = [];
  for node in nodes() {
    this.next.push(this.log.len() + 1);
    this.matched.push(0);
  }
  this.send_appends();
}

// Replication

// Indexes count from 1, and arrays from 0.
fn term_at(index) {
  if index == 0 { 0 } else { this.log[index - 1].term }
}

fn send_appends() {
  for node in nodes() {
    if node != me() { this.send_append(node); }
  }
  set_timer("heartbeat", HEARTBEAT_MS);
}

fn send_append(node) {
  let prev = this.next[node] - 1;
  send(node, #{
    kind: "append", term: this.term,
    prev: prev, prev_term: this.term_at(prev),
    entries: this.log.extract(prev, BATCH),
    commit: this.commit,
  });
}

fn on_append(from, msg) {
  this.role = "follower";
  reset_election_timer();
  let ok = msg.prev <= this.log.len()
    && this.term_at(msg.prev) == msg.prev_term;
  // The index up to which the logs are known to match.
  let index = this.commit;
  if ok {
    index = msg.prev;
    for entry in msg.entries {
      index += 1;
      this.store(index, entry);
    }
    this.commit_up_to(min(msg.commit, index));
  }
  send(from, #{
    kind: "appended", term: this.term,
    ok: ok, index: index,
  });
}

fn store(index, entry) {
  // A late message can repeat entries, so only a
  // conflict may remove any.
  if index <= this.log.len() {
    if this.term_at(index) == entry.term { return; }
    this.log.truncate(index - 1);
  }
  this.log.push(entry);
}

fn on_appended(from, msg) {
  if this.role != "leader" { return; }
  let index = max(this.matched[from], msg.index);
  this.next[from] = index + 1;
  if !msg.ok { return; }
  this.matched[from] = index;
  if index <= this.commit { return; }
  // Figure 8: copies of an older entry prove nothing.
  if this.term_at(index) != this.term { return; }
  let copies = 1;
  for other in this.matched {
    if other >= index { copies += 1; }
  }
  if is_majority(copies) { this.commit_up_to(index); }
}

fn commit_up_to(index) {
  while this.commit < index {
    let req = this.log[this.commit].req;
    this.commit += 1;
    this.apply(req);
  }
}

fn apply(req) {
  if this.role == "leader" { reply(req, "ok"); }
}
