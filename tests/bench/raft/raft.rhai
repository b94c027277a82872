// A counter on Raft, with the paper's timeouts. Reads go through the log too.
// It has no constants, so that builds without them can run it for comparison.

fn on_start() {
  if this.disk.term == () {
    this.disk.term = 0;
    // A placeholder, so that the first real entry has index 1.
    this.disk.log = [#{ term: 0 }];
  }
  this.role = "follower";
  this.commit = 0;
  this.applied = 0;
  this.total = 0;
  this.sessions = #{};
  reset_election_timer();
}

fn reset_election_timer() {
  set_timer("election", 150 + random(150));
}

fn is_majority(count) {
  count > nodes().len() / 2
}

fn on_timer(name) {
  if name == "election" {
    reset_election_timer();
    if this.role != "leader" { this.start_election(); }
  } else if this.role == "leader" {
    this.replicate();
  }
}

fn on_request(req) {
  if this.role == "leader" {
    this.disk.log.push(#{ term: this.disk.term, req: req });
    this.replicate();
  } else if this.leader != () {
    send(this.leader, #{ kind: "forward", term: this.disk.term, req: req });
  }
}

fn on_message(from, msg) {
  if msg.term > this.disk.term {
    this.disk.term = msg.term;
    this.disk.vote = ();
    this.role = "follower";
    this.leader = ();
  }
  if msg.term < this.disk.term {
    send(from, #{ kind: "newer_term", term: this.disk.term });
    return;
  }
  switch msg.kind {
    "request_vote" => this.on_request_vote(from, msg),
    "vote" if this.role == "candidate" => this.on_vote(from),
    "append" => this.on_append(from, msg),
    "appended" if this.role == "leader" => this.on_appended(from, msg),
    "forward" if this.role == "leader" => this.on_request(msg.req),
  }
}

fn start_election() {
  this.disk.term += 1;
  this.disk.vote = me();
  this.role = "candidate";
  this.leader = ();
  this.votes = [me()];
  let last = this.disk.log.len() - 1;
  for node in nodes() {
    if node == me() { continue; }
    send(node, #{
      kind: "request_vote", term: this.disk.term, last: last, last_term: this.disk.log[last].term
    });
  }
}

fn on_request_vote(from, msg) {
  let last = this.disk.log.len() - 1;
  let last_term = this.disk.log[last].term;
  let is_up_to_date = msg.last_term > last_term || (msg.last_term == last_term && msg.last >= last);
  if is_up_to_date && (this.disk.vote ?? from) == from {
    this.disk.vote = from;
    reset_election_timer();
    send(from, #{ kind: "vote", term: this.disk.term });
  }
}

fn on_vote(from) {
  if from !in this.votes { this.votes.push(from); }
  if !is_majority(this.votes.len()) { return; }
  this.role = "leader";
  this.next = [];
  this.matched = [];
  for node in nodes() {
    this.next.push(this.disk.log.len());
    this.matched.push(0);
  }
  this.replicate();
}

fn replicate() {
  for node in nodes() {
    if node == me() { continue; }
    let prev = this.next[node] - 1;
    send(node, #{
      kind: "append", term: this.disk.term, commit: this.commit,
      prev: prev, prev_term: this.disk.log[prev].term, entries: this.disk.log.extract(prev + 1, 16)
    });
  }
  set_timer("heartbeat", 50);
}

fn on_append(from, msg) {
  this.role = "follower";
  this.leader = from;
  reset_election_timer();
  if msg.prev >= this.disk.log.len() || this.disk.log[msg.prev].term != msg.prev_term {
    send(from, #{ kind: "appended", term: this.disk.term, ok: false, index: this.commit });
    return;
  }
  let index = msg.prev;
  for entry in msg.entries {
    index += 1;
    if index < this.disk.log.len() && this.disk.log[index].term == entry.term { continue; }
    this.disk.log.truncate(index);
    this.disk.log.push(entry);
  }
  this.commit = max(this.commit, min(msg.commit, index));
  this.apply();
  send(from, #{ kind: "appended", term: this.disk.term, ok: true, index: index });
}

fn on_appended(from, msg) {
  if !msg.ok {
    this.next[from] = max(msg.index, this.matched[from]) + 1;
    return;
  }
  this.matched[from] = max(this.matched[from], msg.index);
  this.next[from] = this.matched[from] + 1;
  let copies = 1;
  for index in this.matched {
    if index >= msg.index { copies += 1; }
  }
  // Only an entry of the current term is committed by counting its copies.
  if msg.index > this.commit && is_majority(copies) && this.disk.log[msg.index].term == this.disk.term {
    this.commit = msg.index;
    this.apply();
  }
}

fn apply() {
  while this.applied < this.commit {
    this.applied += 1;
    let entry = this.disk.log[this.applied];
    let req = entry.req;
    let is_new = req.seq > (this.sessions[req.client] ?? 0);
    if is_new {
      this.sessions[req.client] = req.seq;
      if req.op == "deposit" { this.total += req.amount; }
    }
    if this.role == "leader" && entry.term == this.disk.term { reply(req, this.total); }
  }
}
