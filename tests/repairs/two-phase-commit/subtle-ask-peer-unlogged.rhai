// A bank that never saw a transfer tells its peer to abort, and keeps no record. A later prepare and a late yes commit it at one bank.
// Node 0 coordinates. Node 1 pays, node 2 is paid.
fn on_start() {
  if this.disk.balance == () {
    this.disk.balance = 500;
    this.disk.prepared = #{}; // id: amount
    this.disk.outcomes = #{}; // id: "committed" or "aborted"
  }
  this.votes = #{};
  for id in this.disk.prepared.keys() { set_timer(id, 2000); }
}

fn on_request(req) {
  if req.op == "balance" {
    // A prepared transfer locks the account.
    if this.disk.prepared.is_empty() { reply(req, this.disk.balance); }
  } else if req.id in this.disk.outcomes {
    reply(req, this.disk.outcomes[req.id]);
  } else if req.id !in this.votes {
    this.votes[req.id] = [];
    to_banks(#{ kind: "prepare", id: req.id, amount: req.amount });
    set_timer(req.id, 500);
  }
}

fn on_message(from, msg) {
  switch msg.kind {
    "prepare" => this.prepare(msg.id, msg.amount),
    "yes" => this.count_vote(msg.id, from),
    "peer" => if msg.id !in this.disk.prepared { send(from, #{ kind: "outcome", id: msg.id, outcome: this.disk.outcomes[msg.id] ?? "aborted" }); },
    "ask" => this.answer(msg.id, from),
    "outcome" => this.finish(msg.id, msg.outcome),
  }
}

fn on_timer(id) {
  if me() == 0 {
    this.decide(id, "aborted"); // a vote is missing
  } else if id in this.disk.prepared {
    send(0, #{ kind: "ask", id: id });
    send(3 - me(), #{ kind: "peer", id: id });
    set_timer(id, 2000);
  }
}

// The coordinator

fn count_vote(id, bank) {
  if id in this.votes && bank !in this.votes[id] {
    this.votes[id].push(bank);
    if this.votes[id].len() == 2 { this.decide(id, "committed"); }
  }
}

fn decide(id, outcome) {
  if id in this.disk.outcomes { return; }
  this.disk.outcomes[id] = outcome;
  to_banks(#{ kind: "outcome", id: id, outcome: outcome });
  reply(id, outcome);
}

fn answer(id, bank) {
  this.decide(id, "aborted"); // unless it is decided already
  send(bank, #{ kind: "outcome", id: id, outcome: this.disk.outcomes[id] });
}

fn to_banks(msg) {
  send(1, msg);
  send(2, msg);
}

// The banks

fn prepare(id, amount) {
  if id in this.disk.outcomes { return; }
  this.disk.prepared[id] = amount;
  send(0, #{ kind: "yes", id: id });
  set_timer(id, 2000);
}

fn finish(id, outcome) {
  let amount = this.disk.prepared.remove(id);
  if amount != () && outcome == "committed" {
    this.disk.balance += if me() == 1 { -amount } else { amount };
  }
  this.disk.outcomes[id] = outcome;
}
