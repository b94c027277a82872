// Recovery takes the last slot of a ring of eight. A crash after the ninth write brings back the eighth.
fn on_start() {
  if this.disk.log == () { this.disk.log = []; this.disk.n = 0; }
  if this.disk.n > 0 { this.value = this.disk.log[-1]; }
}
fn on_request(req) {
  if req.op == "read" { reply(req, this.value); return; }
  if this.disk.n < 8 { this.disk.log.push(req.value); } else { this.disk.log[this.disk.n % 8] = req.value; }
  this.disk.n += 1; this.value = req.value;
  reply(req, "ok");
}
