//! The client's epoch check.

use super::*;

fn client() -> Harness {
    let mut client = Harness::of(CLIENT, PrimaryBackupConfig::default());
    client.step(|process, ctx| process.on_request(put("7"), ctx));
    client
}

fn reply(epoch: u64) -> Message {
    Message::ClientReply { id: id(1), outcome: Outcome::Written, epoch }
}

fn done(harness: &Harness) -> u32 {
    let BackupProcess::Client(client) = &harness.process else { panic!("it is a client") };
    client.base_client.acked_ops
}

#[test]
fn ignores_servers_from_an_older_epoch() {
    let mut client = client();
    client.receive(A, Message::NotPrimary { id: id(1), primary: Some(B), epoch: 2 });
    let effects = client.receive(A, reply(1));
    assert_eq!(notes(&effects), [&Note::ClientIgnoresStaleServer { server: A, epoch: 1, latest_epoch: 2 }]);
    assert_eq!(done(&client), 0);
    client.receive(B, reply(2));
    assert_eq!(done(&client), 1);
}

#[test]
fn accepts_replies_without_an_epoch() {
    let mut client = client();
    client.receive(A, Message::NotPrimary { id: id(1), primary: Some(B), epoch: 2 });
    client.receive(C, reply(0));
    assert_eq!(done(&client), 1, "without fencing nobody tells one");
}
