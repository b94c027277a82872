//! Answers to a question.

use super::*;

/// Returns the votes per choice, and the number of seats that answered.
async fn vote_counts(server: &TestServer) -> Value {
    let view = server.presenter_view().await;
    json!([view["answers"], view["answered"]])
}

#[tokio::test]
async fn only_the_latest_answer_of_a_seat_counts() {
    let server = TestServer::with_question().await;
    let state = server.participant_view().await;
    let steps = [
        (1, "a", json!([[1, 0, 0], 1])),
        (2, "ca", json!([[2, 0, 1], 2])),
        (1, "bb", json!([[1, 2, 1], 2])),
        (2, "", json!([[0, 2, 0], 1])),
    ];
    for (number, letters, expected) in steps {
        for _ in 0..2 {
            assert_eq!(server.answer(phone(number), number, letters).await, 204);
            assert_eq!(vote_counts(&server).await, expected, "{letters}");
        }
    }
    assert_eq!(server.participant_view().await, state, "participants don't see answers");
}

#[tokio::test]
async fn a_new_question_or_round_starts_without_answers_and_rejects_late_ones() {
    let cases = [
        (json!({ "id": "r", "round": 1, "choices": 2 }), json!([[0, 0], 0])),
        (json!({ "id": "q", "round": 2, "choices": 3 }), json!([[0, 0, 0], 0])),
        (Value::Null, json!([[], 0])),
    ];
    for (question, expected) in cases {
        let server = TestServer::with_question().await;
        server.answer(phone(1), 1, "a").await;
        server.update(json!({ "place": "x", "ask": { "id": "q", "round": 1, "choices": 3, "text": "?" } })).await;
        assert_eq!(vote_counts(&server).await, json!([[1, 0, 0], 1]), "it is still the same question");
        server.update(json!({ "ask": question })).await;
        assert_eq!(server.answer(phone(2), 2, "a").await, 409);
        assert_eq!(vote_counts(&server).await, expected);
    }
}

#[tokio::test]
async fn revealing_the_answer_freezes_the_counts() {
    let server = TestServer::with_question().await;
    server.update(json!({ "said": { "id": "earlier" } })).await;
    assert_eq!(server.answer(phone(1), 1, "a").await, 204);
    server.update(json!({ "said": { "id": "q" } })).await;
    assert_eq!((server.answer(phone(1), 1, "").await, server.answer(phone(2), 2, "b").await), (409, 409));
    assert_eq!(vote_counts(&server).await, json!([[1, 0, 0], 1]));
}

#[tokio::test]
async fn an_invalid_answer_keeps_the_previous_one() {
    let server = TestServer::with_question().await;
    server.answer(LOCAL, 1, "c").await;
    for letters in ["d", "ad", "aaa", "A", "1", " ", "é"] {
        assert_eq!(server.answer(LOCAL, 1, letters).await, 400, "{letters}");
    }
    for (name, value) in
        [("seat", json!("1")), ("seat", json!(1)), ("round", json!("1")), ("ask", json!(null)), ("x", json!(1))]
    {
        let mut body = json!({ "seat": seat_id(1), "ask": "q", "round": 1, "answers": "a" });
        body[name] = value;
        assert_eq!(server.post(LOCAL, body).await, 400, "{name}");
    }
    assert_eq!(vote_counts(&server).await, json!([[0, 0, 1], 1]));
}
