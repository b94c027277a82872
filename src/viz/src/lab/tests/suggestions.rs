//! The lists from which a reader chooses what a client asks.

use model::Op;

use super::{begun, ms, quiet};

#[test]
fn the_latest_key_comes_first_and_the_first_value_is_new() {
    let mut lab = quiet();
    lab.scenario.clients.iter_mut().for_each(|client| client.op_interval = None);
    let state = begun(lab);
    assert_eq!(state.suggested_keys(), ["x", "y", "z"]);
    assert_eq!(state.suggested_values()[0], "1");

    state.seek(ms(1_000));
    state.send_client_request(Op::Put { key: "price".to_owned(), value: "41".to_owned() });
    state.seek(ms(2_000));
    assert_eq!(state.suggested_keys(), ["price", "x", "y", "z"]);
    assert_eq!(state.suggested_values()[..3], ["42", "41", "1"]);

    state.seek(ms(500));
    assert_eq!(state.suggested_keys(), ["x", "y", "z"], "nobody has asked for the price yet");
}
