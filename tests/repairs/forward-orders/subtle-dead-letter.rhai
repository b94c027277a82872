// The shop gives up after 30 resends. An outage of over 30 s loses the order.
fn on_start() {
  if this.disk.orders == () {
    this.disk.orders = #{};
    this.disk.outbox = #{};
  }
  if me() == 0 {
    set_timer("resend", 1000);
  }
}

fn on_request(req) {
  if req.op == "order" {
    let msg = #{ kind: "order", id: req.id, item: req.item, tries: 0 };
    this.disk.outbox[req.id] = msg;
    send(1, msg);
    reply(req, "ok");
  } else {
    reply(req, this.disk.orders.values());
  }
}

fn on_message(from, msg) {
  if msg.kind == "order" {
    this.disk.orders[msg.id] = msg.item;
    send(from, #{ kind: "ack", id: msg.id });
  } else {
    this.disk.outbox.remove(msg.id);
  }
}

fn on_timer(name) {
  for msg in this.disk.outbox.values() {
    this.disk.outbox[msg.id].tries += 1;
    if msg.tries >= 30 { this.disk.outbox.remove(msg.id); }
    send(1, msg);
  }
  set_timer("resend", 1000);
}
