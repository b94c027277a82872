//! The record of all votes, and its copies in the presenter's pages.

use std::collections::BTreeMap;

use model::testing::seeds;
use sim::{DrawPurpose, KeyedRng};

use super::*;

/// The wording of each poll that has votes, and the letters of all of them, by round.
type Record = BTreeMap<u64, (Value, Vec<String>)>;

fn record_of(votes: &Value) -> Record {
    let entry = |poll: &Value| {
        let ballots = poll["ballots"].as_object().unwrap().values();
        let mut letters: Vec<String> = ballots.map(|ballot| ballot["answers"].as_str().unwrap().to_owned()).collect();
        letters.sort();
        (poll["round"].as_u64().unwrap(), (poll["wording"].clone(), letters))
    };
    votes["polls"].as_array().into_iter().flatten().map(entry).collect()
}

async fn votes_of(server: &TestServer) -> Value {
    server.presenter_view().await.get("votes").cloned().unwrap_or_else(|| json!({}))
}

async fn counted_answer(server: &TestServer, seat: u32) -> Value {
    server.get(phone(seat), &format!("seat={}", seat_id(seat))).await.json["voted"].clone()
}

#[tokio::test]
async fn the_presenter_gets_the_last_votes_when_the_server_stops() {
    let server = TestServer::with_question().await;
    let poll = server.poll_as_presenter(&server.presenter_view().await).await;
    server.answer(phone(1), 1, "b").await;
    assert!(poll.is_waiting(), "answers are batched");
    server.room.shut_down();
    run_until_idle().await;
    let reply = poll.json().await;
    assert_eq!((&reply["stopped"], &record_of(&reply["votes"])[&1].1), (&json!(true), &vec!["b".to_owned()]));
}

#[tokio::test]
async fn a_poll_is_sent_only_when_it_has_changed_and_names_no_seat() {
    let server = TestServer::with_question().await;
    server.answer(phone(1), 1, "b").await;
    let view = server.presenter_view().await;
    assert!(record_of(&view["votes"]).len() == 1 && !view.to_string().contains(&seat_id(1)), "{view}");
    let poll = server.poll_as_presenter(&view).await;
    server.update(json!({ "ask": null })).await;
    server.advance_ms(250).await;
    assert_eq!(poll.json().await.get("votes"), None);
    assert_eq!(server.participant_view().await.get("votes"), None);
}

#[tokio::test]
async fn a_copy_with_an_invalid_ballot_is_refused() {
    let ballots = json!({ "1": { "n": 1, "answers": "A" } });
    let votes = json!({ "polls": [{ "id": "q", "round": 1, "wording": null, "ballots": ballots }] });
    assert_eq!(TestServer::open().await.put(json!({ "votes": votes })).await.status, 400);
}

/// A workshop as its presenter would describe it.
#[derive(Default)]
struct Model {
    /// The version of the question in the lesson's file.
    edition: u64,
    last_round: u64,
    is_asking: bool,
    is_revealed: bool,
    /// The edition that each round was asked in, and each seat's answer to it.
    rounds: BTreeMap<u64, (u64, BTreeMap<u32, &'static str>)>,
}

impl Model {
    /// Returns the fields that the presenter's window sends.
    fn desk(&self) -> Value {
        json!({
            "ask": self.is_asking.then(|| json!({ "id": "q", "round": self.last_round, "choices": 3 })),
            "wording": self.is_asking.then(|| self.rounds[&self.last_round].0),
            "said": (self.is_asking && self.is_revealed).then(|| json!({ "id": "q" })),
        })
    }

    fn answer_of(&self, seat: u32) -> Option<&'static str> {
        self.rounds.get(&self.last_round).filter(|_| self.is_asking)?.1.get(&seat).copied()
    }

    fn record(&self) -> Record {
        let polls = self.rounds.iter().filter(|(_, (_, answers))| !answers.is_empty());
        let entry = |(&round, (edition, answers)): (&u64, &(u64, BTreeMap<u32, &str>))| {
            let mut letters: Vec<String> = answers.values().map(|&letters| letters.to_owned()).collect();
            letters.sort();
            (round, (json!(edition), letters))
        };
        polls.map(entry).collect()
    }
}

/// A locked phone sends nothing. After a restart, an unlocked one repeats its answer or changes it, before or after the
/// presenter's pages give back their copies, of which one may be out of date.
#[tokio::test]
async fn random_steps_in_a_workshop_lose_and_relabel_no_vote() {
    const SEATS: u32 = 4;
    for seed in seeds(200) {
        let (mut server, mut model) = (TestServer::open().await, Model::default());
        let (mut is_locked, mut stale_copy, mut late_copy) = ([false; SEATS as usize], json!({}), None);
        for step in 0..60 {
            let draw = |counter, width| KeyedRng::new(seed).bits(DrawPurpose::Fault, step, Time::ZERO, counter) % width;
            let (kind, seat) = (draw(0, 20), draw(1, SEATS.into()) as u32);
            let mut answers = Vec::new();
            match kind {
                0..=2 => {
                    (model.last_round, model.is_asking, model.is_revealed) = (model.last_round + 1, true, false);
                    model.rounds.insert(model.last_round, (model.edition, BTreeMap::new()));
                }
                3 => model.is_revealed = true,
                4 => model.is_asking = false,
                5 => model.edition += 1,
                6 | 7 => is_locked[seat as usize] ^= true,
                8 => stale_copy = votes_of(&server).await,
                9 if draw(2, 3) == 0 => {
                    (model.is_asking, model.rounds) = (false, BTreeMap::new());
                    server.update(json!({ "votes": { "since": model.last_round + 1 } })).await;
                }
                10..=12 => {
                    late_copy = Some(votes_of(&server).await);
                    server = TestServer::open().await;
                    if draw(2, 2) == 0 {
                        server.update(json!({ "votes": stale_copy })).await;
                    }
                    answers.extend((0..SEATS).filter_map(|seat| Some((seat, model.answer_of(seat)?))));
                }
                _ => {}
            }
            server.time.send_replace(Duration::from_secs(step));
            if kind >= 12 {
                answers.push((seat, ["a", "b", "c", "ac"][draw(3, 4) as usize]));
            }
            server.update(model.desk()).await;
            for (seat, letters) in answers.into_iter().filter(|&(seat, _)| !is_locked[seat as usize]) {
                let body = json!({ "seat": seat_id(seat), "ask": "q", "round": model.last_round, "answers": letters });
                let is_open = model.is_asking && !model.is_revealed;
                assert_eq!(server.post(LOCAL, body).await, if is_open { 204 } else { 409 }, "seed {seed}, step {step}");
                if is_open {
                    model.rounds.get_mut(&model.last_round).unwrap().1.insert(seat, letters);
                }
            }
            for copy in late_copy.take().into_iter().chain([stale_copy.clone()]) {
                server.update(json!({ "votes": copy })).await;
            }
            assert_eq!(record_of(&votes_of(&server).await), model.record(), "seed {seed}, step {step} of kind {kind}");
            if !is_locked[seat as usize] {
                assert_eq!(
                    counted_answer(&server, seat).await,
                    json!(model.answer_of(seat)),
                    "seed {seed}, step {step}"
                );
            }
        }
    }
}
