// A read sees a write that still waits for its flush. The store crashes, and the next read returns the older value.
fn on_start() { this.value = this.disk.value; this.waiting = []; }
fn on_request(req) {
  if req.op == "write" { this.value = req.value; this.waiting.push(req.id); set_timer("flush", 20); }
  else { reply(req, this.value); }
}
fn on_timer(name) { this.disk.value = this.value; for id in this.waiting { reply(id, "ok"); } this.waiting = []; }

