//! Answers to a question.

use super::*;

async fn counts(server: &Server) -> Value {
    let view = server.view().await;
    json!([view["answers"], view["answered"]])
}

#[tokio::test]
async fn the_last_answer_of_a_seat_holds() {
    let server = Server::asking().await;
    let state = server.state().await;
    let steps = [
        (1, "a", json!([[1, 0, 0], 1])),
        (2, "ca", json!([[2, 0, 1], 2])),
        (1, "bb", json!([[1, 2, 1], 2])),
        (2, "", json!([[0, 2, 0], 1])),
    ];
    for (nth, letters, counted) in steps {
        for _ in 0..2 {
            assert_eq!(server.answer(phone(nth), nth, letters).await, 204);
            assert_eq!(counts(&server).await, counted, "{letters}");
        }
    }
    assert_eq!(server.state().await, state, "participants see nothing of it");
}

#[tokio::test]
async fn another_question_or_round_empties_the_answers_and_makes_the_old_ones_late() {
    let asks = [
        (json!({ "id": "r", "round": 1, "choices": 2 }), json!([[0, 0], 0])),
        (json!({ "id": "q", "round": 2, "choices": 3 }), json!([[0, 0, 0], 0])),
        (Value::Null, json!([[], 0])),
    ];
    for (ask, emptied) in asks {
        let server = Server::asking().await;
        server.answer(phone(1), 1, "a").await;
        server.set(json!({ "place": "x", "ask": { "id": "q", "round": 1, "choices": 3, "text": "?" } })).await;
        assert_eq!(counts(&server).await, json!([[1, 0, 0], 1]), "it is still the same question");
        server.set(json!({ "ask": ask })).await;
        assert_eq!(server.answer(phone(2), 2, "a").await, 409);
        assert_eq!(counts(&server).await, emptied);
    }
}

#[tokio::test]
async fn a_question_whose_answer_is_revealed_keeps_its_counts() {
    let server = Server::asking().await;
    server.set(json!({ "said": { "id": "earlier" } })).await;
    assert_eq!(server.answer(phone(1), 1, "a").await, 204);
    server.set(json!({ "said": { "id": "q" } })).await;
    assert_eq!((server.answer(phone(1), 1, "").await, server.answer(phone(2), 2, "b").await), (409, 409));
    assert_eq!(counts(&server).await, json!([[1, 0, 0], 1]));
}

#[tokio::test]
async fn an_answer_that_makes_no_sense_leaves_the_last_one() {
    let server = Server::asking().await;
    server.answer(HERE, 1, "c").await;
    for letters in ["d", "ad", "aaa", "A", "1", " ", "é"] {
        assert_eq!(server.answer(HERE, 1, letters).await, 400, "{letters}");
    }
    for (name, value) in
        [("seat", json!("1")), ("seat", json!(1)), ("round", json!("1")), ("ask", json!(null)), ("x", json!(1))]
    {
        let mut body = json!({ "seat": seat(1), "ask": "q", "round": 1, "answers": "a" });
        body[name] = value;
        assert_eq!(server.post(HERE, body).await, 400, "{name}");
    }
    assert_eq!(counts(&server).await, json!([[0, 0, 1], 1]));
}
