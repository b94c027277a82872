// A correct Raft that pipelines its appends and serves reads with ReadIndex.
// Section numbers are those of the extended paper.

const HEARTBEAT_MS = 100;
const TIMEOUT_MS = 400;
const BATCH = 2;

fn on_start() {
  this.term = this.disk.term ?? 0;
  this.vote = this.disk.vote ?? -1;
  this.log = this.disk.log ?? [#{ term: 0 }];
  this.role = "follower";
  this.leader = -1;
  this.commit = 0;
  this.applied = 0;
  this.sum = 0;
  this.sessions = #{};
  this.pending = #{};
  this.reads = [];
  reset_election_timer();
}

fn on_timer(name) {
  if name == "election" && this.role != "leader" { this.start_election(); }
  if name == "heartbeat" && this.role == "leader" { this.heartbeat(); }
}

fn on_request(req) {
  if this.role == "leader" {
    this.serve(req);
  } else if this.leader != -1 {
    send(this.leader, #{ kind: "Forward", term: this.term, req: req });
  }
}

fn on_message(from, msg) {
  if msg.term > this.term { this.step_down(msg.term); }
  switch msg.kind {
    "RequestVote" => this.handle_vote_request(from, msg),
    "VoteReply" => this.handle_vote_reply(from, msg),
    "Append" => this.handle_append(from, msg),
    "AppendReply" => this.handle_append_reply(from, msg),
    "Forward" => if this.role == "leader" { this.serve(msg.req); },
  }
}

fn save() {
  this.disk.term = this.term;
  this.disk.vote = this.vote;
  this.disk.log = this.log;
}

fn peers() { nodes().filter(|node| node != me()) }
fn quorum() { nodes().len() / 2 + 1 }
fn last_index() { this.log.len() - 1 }
fn last_term() { this.log[-1].term }
fn reset_election_timer() { set_timer("election", TIMEOUT_MS + random(TIMEOUT_MS)); }

// Returns the highest value that a majority has reached.
fn quorum_value(values) {
  values.sort();
  values[values.len() - quorum()]
}

// Elections (5.2 and 5.4.1)

fn step_down(term) {
  if this.role == "leader" { reset_election_timer(); }
  this.role = "follower";
  this.term = term;
  this.vote = -1;
  this.leader = -1;
  this.save();
}

fn start_election() {
  this.role = "candidate";
  this.leader = -1;
  this.term += 1;
  this.vote = me();
  this.save();
  this.voters = [me()];
  reset_election_timer();
  for peer in peers() {
    send(peer, #{
      kind: "RequestVote", term: this.term,
      last_index: this.last_index(), last_term: this.last_term(),
    });
  }
}

fn handle_vote_request(from, msg) {
  let free = this.vote == -1 || this.vote == from;
  let up_to_date = msg.last_term > this.last_term()
    || (msg.last_term == this.last_term() && msg.last_index >= this.last_index());
  let granted = msg.term == this.term && free && up_to_date;
  if granted {
    this.vote = from;
    this.save();
    reset_election_timer();
  }
  send(from, #{ kind: "VoteReply", term: this.term, granted: granted });
}

fn handle_vote_reply(from, msg) {
  if this.role != "candidate" || msg.term != this.term || !msg.granted { return; }
  if !this.voters.contains(from) { this.voters.push(from); }
  if this.voters.len() >= quorum() { this.become_leader(); }
}

fn become_leader() {
  this.role = "leader";
  this.next_index = [];
  this.next_index.pad(nodes().len(), this.log.len());
  this.match_index = nodes().map(|node| 0);
  this.rounds = nodes().map(|node| 0);
  this.reads = [];
  this.append(#{ term: this.term });
  this.noop_index = this.last_index();
  this.heartbeat();
}

// Replication (5.3 and 5.4.2)

fn append(entry) {
  this.log.push(entry);
  this.save();
  this.match_index[me()] = this.last_index();
  for peer in peers() { this.send_append(peer, BATCH); }
}

fn heartbeat() {
  for peer in peers() { this.send_append(peer, 0); }
  set_timer("heartbeat", HEARTBEAT_MS);
}

// Assumes that the entries arrive. If they don't, the follower refuses the next heartbeat.
fn send_append(peer, limit) {
  let prev = this.next_index[peer] - 1;
  let entries = this.log.extract(prev + 1, limit);
  this.next_index[peer] += entries.len();
  send(peer, #{
    kind: "Append", term: this.term, prev: prev, prev_term: this.log[prev].term,
    entries: entries, commit: this.commit, round: this.rounds[me()],
  });
}

fn handle_append(from, msg) {
  let answer = #{
    kind: "AppendReply", term: this.term, request_term: msg.term, round: msg.round,
    success: false, conflict_index: this.log.len(), conflict_term: -1,
  };
  if msg.term < this.term { send(from, answer); return; }
  this.role = "follower";
  this.leader = from;
  reset_election_timer();

  if msg.prev <= this.last_index() && this.log[msg.prev].term == msg.prev_term {
    this.store(msg.prev, msg.entries);
    answer.success = true;
    answer.matched = msg.prev + msg.entries.len();
    this.commit_to(min(msg.commit, answer.matched));
  } else if msg.prev <= this.last_index() {
    answer.conflict_term = this.log[msg.prev].term;
    let first = msg.prev;
    while this.log[first - 1].term == answer.conflict_term { first -= 1; }
    answer.conflict_index = first;
  }
  send(from, answer);
}

fn store(prev, entries) {
  let index = prev;
  for entry in entries {
    index += 1;
    if index <= this.last_index() && this.log[index].term != entry.term { this.log.truncate(index); }
    if index > this.last_index() { this.log.push(entry); }
  }
  if !entries.is_empty() { this.save(); }
}

fn handle_append_reply(from, msg) {
  if this.role != "leader" || msg.request_term != this.term { return; }
  this.rounds[from] = max(this.rounds[from], msg.round);
  if msg.success {
    this.match_index[from] = max(this.match_index[from], msg.matched);
    let index = quorum_value(this.match_index);
    if index > this.commit && this.log[index].term == this.term { this.commit_to(index); }
  } else {
    this.next_index[from] = this.back_off(msg);
  }
  this.next_index[from] = max(this.next_index[from], this.match_index[from] + 1);
  if this.next_index[from] <= this.last_index() { this.send_append(from, BATCH); }
  this.answer_reads();
}

// Returns the index to send after a refusal, skipping the whole conflicting term.
fn back_off(msg) {
  for index in range(this.last_index(), 0, -1) {
    if this.log[index].term == msg.conflict_term { return index + 1; }
  }
  msg.conflict_index
}

// Clients (8)

fn serve(req) {
  if req.op == "read" {
    // A new leader's commit index can lag until its no-op is committed.
    let index = max(this.commit, this.noop_index);
    this.rounds[me()] += 1;
    this.reads.push(#{ req: req, index: index, round: this.rounds[me()] });
    this.heartbeat();
  } else {
    this.append(#{ term: this.term, req: req });
    this.pending[`${this.last_index()}`] = req;
  }
}

// A read waits until a majority has answered a round of heartbeats that began after it.
fn answer_reads() {
  while !this.reads.is_empty() {
    let read = this.reads[0];
    if read.round > quorum_value(this.rounds) || read.index > this.applied { break; }
    reply(read.req, this.sum);
    this.reads.shift();
  }
}

fn commit_to(index) {
  this.commit = max(this.commit, index);
  while this.applied < this.commit {
    this.applied += 1;
    let req = this.log[this.applied].req;
    if req != () { this.apply(req); }
    let waiting = this.pending.remove(`${this.applied}`);
    if waiting != () && waiting.id == req?.id { reply(waiting, "ok"); }
  }
}

fn apply(req) {
  if req.seq <= (this.sessions[req.client] ?? -1) { return; }
  this.sessions[req.client] = req.seq;
  this.sum += req.amount;
}
