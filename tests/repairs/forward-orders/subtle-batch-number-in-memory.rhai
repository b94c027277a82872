// Batch numbers restart after a crash. A delayed ack from before the crash clears a new batch that was lost.
fn on_start() {
  if this.disk.orders == () { this.disk.orders = #{}; }
  this.n = 0; this.sent = #{};
  if me() == 0 { set_timer("flush", 500); }
}
fn on_request(req) {
  if req.op == "order" { this.disk.orders[req.id] = req.item; reply(req, "ok"); }
  else { reply(req, this.disk.orders.values()); }
}
fn on_timer(name) {
  set_timer("flush", 500);
  if this.disk.orders.is_empty() { return; }
  this.n += 1; this.sent = this.disk.orders;
  send(1, #{ n: this.n, batch: this.sent });
}
fn on_message(from, msg) {
  if me() == 1 { this.disk.orders += msg.batch; send(0, msg.n); }
  else if msg == this.n { for id in this.sent.keys() { this.disk.orders.remove(id); } }
}
