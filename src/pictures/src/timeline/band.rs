//! The band of the timeline: who led when or how requests fared, and when service was stopped. Things that overlap in time get a lane each.

use maud::{Html, html};
use model::view::{AvailabilitySpan, ClientLane, OpEnd, Role, RunOverview, Stall, Verdict};
use model::words::{Voice, say};
use sim::{Span, Time};

use super::lanes::{is_leader_span, style_on_epoch};
use super::{BAND_TOP, RULER_Y};
use crate::canvas::fingerprint::fingerprint;
use crate::canvas::{Anchor, AnchorMemory, Label, Rect, TextStyle, point};
use crate::facts::LabFacts;
use crate::motion::{Cue, Movement, Period, Pose, Sprite};
use crate::node::epoch_class;
use crate::number::Coord;
use crate::snapshot::Snapshot;
use crate::viewport::TimelineScale;

const ON_INK: TextStyle = TextStyle::STRONG.class("on-ink");
const ON_OUTLINED: TextStyle = TextStyle::PLAIN.class("is-fault");
/// A bar that is narrower than this gets no label.
const LABELLED_WIDTH_MIN: f32 = 12.0;
const EDGE_HEIGHT: f32 = 2.0;
/// The most that open bars grow by themselves, in px. A playing lab draws the band again before that.
const GROWTH_MAX: f32 = 160.0;
/// The class of a period without a leader.
const NO_LEADER_CLASS: &str = "line-answers is-refused";

/// The part of the band's height that a bar takes.
#[derive(Clone, Copy, PartialEq, Eq)]
enum BandLane {
    Both,
    Upper,
    Lower,
    /// A line under two bars that both have to stay.
    Edge,
}

impl BandLane {
    fn top_and_height(self) -> (f32, f32) {
        let half = (RULER_Y - BAND_TOP - 1.0) / 2.0;
        match self {
            Self::Both => (BAND_TOP + 3.0, 2.0 * half - 3.0),
            Self::Upper => (BAND_TOP, half - 0.5),
            Self::Lower => (BAND_TOP + half + 0.5, half - 0.5),
            Self::Edge => (BAND_TOP + 2.0 * half - EDGE_HEIGHT, EDGE_HEIGHT),
        }
    }
}

/// A stretch of time in the band.
struct BandSpan {
    from: Time,
    to: Time,
    lane: BandLane,
    class: String,
    /// Its label in several wordings, longest first.
    label_variants: Vec<String>,
    style: TextStyle,
    is_leader: bool,
}

/// Draws the band, and returns the sprite that continues its open bars.
pub(super) fn draw_status_band(
    facts: &LabFacts<'_>,
    snapshot: &Snapshot,
    scale: TimelineScale,
) -> (Html, Option<(Cue, Sprite)>) {
    let voice = facts.voice();
    // A lone coordinator leads without an election, and has no epoch.
    let is_unelected = snapshot.view.nodes.iter().all(|node| node.epoch == 0 && !node.keeps_log);
    let mut bars = if snapshot.view.has_leaders && !is_unelected {
        leader_bars(&snapshot.overview, (!facts.is_introductory()).then_some(snapshot.view.epoch_word), voice)
    } else if facts.lab.scenario.protocol.has_kv_clients() && !facts.lesson_text.stake.has_scene() {
        // The pause between a client's regular requests is no outage.
        let intervals = facts.lab.scenario.clients.iter().filter_map(|client| client.op_interval);
        request_outcome_bars(facts, snapshot, intervals.fold(Span(scale.end.0 / 25), Span::max))
    } else {
        Vec::new()
    };
    if snapshot.view.has_leaders && facts.lesson_text.stake.scene().is_some() {
        // A scene treats a replicated service as one, so only its outages matter.
        bars.retain(|bar| bar.class == NO_LEADER_CLASS && bar.from > Time::ZERO);
    }
    if facts.lesson_text.stake.outage_label.is_some() {
        // The stalls replace the gaps between leaders, because they show the cost.
        bars.retain(|bar| bar.class != NO_LEADER_CLASS);
        for bar in &mut bars {
            bar.lane = BandLane::Upper;
        }
        let words = voice.label(&say!("[writes] stalled"));
        let stall = |(from, to)| BandSpan::new(from, to, BandLane::Lower, "line-stalled", ON_INK, &[&words, "stalled"]);
        bars.extend(commit_stalls(&snapshot.overview, snapshot.overview.simulated_until).into_iter().map(stall));
    } else {
        for stall in snapshot.overview.stalls.iter().flatten() {
            add_stall(&mut bars, stall, voice);
        }
    }
    (draw_bars(&bars, scale), continue_bars(&bars, snapshot.overview.simulated_until, scale))
}

/// Returns a sprite of the bars that reach the frontier, which slides out from there to the end of the line.
fn continue_bars(bars: &[BandSpan], frontier: Time, scale: TimelineScale) -> Option<(Cue, Sprite)> {
    let (edge, mut open) = (scale.x_px(frontier), bars.iter().filter(|bar| bar.to == frontier).peekable());
    open.peek().filter(|_| frontier < scale.end)?;
    let length = (scale.width_px - edge).min(GROWTH_MAX);
    let markup = html! {
        @for bar in open {
            @let (top, height) = bar.lane.top_and_height();
            rect class=(bar.class) x=(Coord(edge - length - 2.0)) y=(Coord(top)) width=(Coord(length + 2.0)) height=(Coord(height)) {}
        }
    };
    let duration = Span((scale.end.0 as f32 * length / scale.width_px) as u64);
    let period = Period::between(frontier, frontier + duration);
    let cue = Cue::new(fingerprint(&[frontier.0, scale.end.0, bars.len() as u64, edge.to_bits().into()]), period);
    let window = Some(Rect::new(edge - 0.5, 0.0, length + 0.5, RULER_Y));
    Some((cue, Sprite { window, ..Sprite::free(markup, Movement::through(&[0.0, length].map(Pose::at_x))) }))
}

/// Adds a bar wherever the others don't show the outage already. A leader's bar makes room, because it looks healthy.
fn add_stall(bars: &mut Vec<BandSpan>, stall: &Stall, voice: Voice<'_>) {
    let label = voice.label(&stall.label);
    let piece = |from, to, lane| BandSpan::new(from, to, lane, "line-stalled", ON_INK, &[&label, "stopped"]);
    let mut from = stall.from;
    while from < stall.to {
        let is_in_the_way =
            |bar: &&BandSpan| (!bar.is_leader || bar.lane == BandLane::Lower) && from < bar.to && bar.from < stall.to;
        let next =
            bars.iter().filter(is_in_the_way).min_by_key(|bar| bar.from).map(|bar| (bar.from, bar.to, bar.is_leader));
        let (to, end, is_rival) = next.unwrap_or((stall.to, stall.to, false));
        if from < to {
            let mut lane = BandLane::Both;
            for leader in bars.iter_mut().filter(|leader| leader.from < to && from < leader.to) {
                (leader.lane, lane) = (BandLane::Upper, BandLane::Lower);
            }
            bars.push(piece(from, to, lane));
        }
        bars.extend(is_rival.then(|| piece(to.max(from), end.min(stall.to), BandLane::Edge)));
        from = end;
    }
}

/// Returns the spans up to `until` in which no leader could commit, ignoring the one at startup. They are known as soon
/// as a lab opens.
pub(crate) fn commit_stalls(story: &RunOverview, until: Time) -> Vec<(Time, Time)> {
    let is_stuck = |span: &&AvailabilitySpan| span.sides.iter().all(|side| side.server_able_to_commit.is_none());
    let mut stalls: Vec<(Time, Time)> = Vec::new();
    for span in story.availability.iter().skip_while(is_stuck).filter(|span| span.from < until && is_stuck(span)) {
        match stalls.last_mut().filter(|last| last.1 == span.from) {
            Some(last) => last.1 = span.to.min(until),
            None => stalls.push((span.from, span.to.min(until))),
        }
    }
    stalls
}

impl BandSpan {
    fn new(from: Time, to: Time, lane: BandLane, class: &str, style: TextStyle, texts: &[&str]) -> Self {
        let texts = texts.iter().map(|text| (*text).to_owned()).collect();
        Self { from, to, lane, class: class.to_owned(), label_variants: texts, style, is_leader: false }
    }

    fn overlaps(&self, other: &Self) -> bool {
        self.from < other.to && other.from < self.to
    }
}

/// Returns a bar for each leader, and for each gap between leaders. Given a `word` for epochs, the labels name them.
fn leader_bars(story: &RunOverview, word: Option<&'static str>, voice: Voice<'_>) -> Vec<BandSpan> {
    let mut bars: Vec<BandSpan> = Vec::new();
    for lane in &story.server_lanes {
        let mut last_epoch = None;
        for span in lane.role_spans.iter().filter(|span| is_leader_span(span)) {
            let is_same_epoch = last_epoch.replace(span.epoch) == Some(span.epoch);
            let (short, colour) = ([&lane.name, " leads"].concat(), epoch_class(span.epoch));
            let long =
                word.map_or_else(|| short.clone(), |word| [&short, " ", word, " ", &span.epoch.to_string()].concat());
            match bars.last_mut().filter(|last| is_same_epoch && last.to == span.from) {
                Some(last) => last.to = span.to,
                None => {
                    let (class, on) = (["line-leads ", colour].concat(), style_on_epoch(span.epoch));
                    let bar =
                        BandSpan::new(span.from, span.to, BandLane::Both, &class, on, &[&long, &short, &lane.name]);
                    bars.push(BandSpan { is_leader: true, ..bar });
                }
            }
        }
    }
    let mut ordered: Vec<BandSpan> = Vec::new();
    for bar in bars {
        ordered.insert(ordered.partition_point(|other| other.from <= bar.from), bar);
    }
    let (mut all, mut covered): (Vec<BandSpan>, _) = (Vec::new(), Time::ZERO);
    let no_leader = voice.label(&say!("no [leader]"));
    let gap = |from, to| {
        let spans = story.server_lanes.iter().flat_map(|lane| &lane.role_spans);
        let tried = spans.filter(|span| span.role == Role::Candidate && (from..to).contains(&span.from));
        let (first, last) = tried.fold((u64::MAX, 0), |(min, max), span| (min.min(span.epoch), max.max(span.epoch)));
        let long = word
            .filter(|_| first.saturating_add(1) < last)
            .map(|word| voice.label(&say!("no [leader], from {word} {first} to {last}")));
        let texts: Vec<&str> = long.as_deref().into_iter().chain([&*no_leader]).collect();
        BandSpan::new(from, to, BandLane::Both, NO_LEADER_CLASS, ON_OUTLINED, &texts)
    };
    for mut bar in ordered {
        all.extend((covered < bar.from).then(|| gap(covered, bar.from)));
        covered = covered.max(bar.to);
        if let Some(rival) = all.iter_mut().rfind(|other| other.overlaps(&bar)) {
            (rival.lane, bar.lane) = if rival.lane == BandLane::Lower {
                (BandLane::Lower, BandLane::Upper)
            } else {
                (BandLane::Upper, BandLane::Lower)
            };
        }
        all.push(bar);
    }
    all.extend((covered < story.simulated_until).then(|| gap(covered, story.simulated_until)));
    all
}

/// Returns bars for request outcomes: solid for success, red for failure, outlined if unknown.
/// Requests less than `gap` apart share a bar. Two named clients get a lane each.
fn request_outcome_bars(facts: &LabFacts<'_>, snapshot: &Snapshot, gap: Span) -> Vec<BandSpan> {
    let (people, clients) = (&facts.lesson_text.stake.people, &snapshot.overview.client_lanes);
    let named: Vec<_> = clients.iter().filter_map(|lane| Some((lane, people.name_of(lane.process)?))).collect();
    let [upper, lower] = named[..] else { return lane_outcome_bars(clients, gap, BandLane::Both, None, facts.voice()) };
    let of = |((ops, name), lane): ((&ClientLane, &str), BandLane)| {
        lane_outcome_bars(core::slice::from_ref(ops), gap, lane, Some(name), facts.voice())
    };
    [(upper, BandLane::Upper), (lower, BandLane::Lower)].into_iter().flat_map(of).collect()
}

/// Returns the start and the end of each completed operation, merging the clients' lists by their ends.
fn completed_ops(clients: &[ClientLane]) -> impl Iterator<Item = (Time, &OpEnd)> {
    let mut lists: Vec<_> = clients
        .iter()
        .map(|client| client.ops.iter_from(0).filter_map(|op| Some((op.from, op.completion.as_ref()?))).peekable())
        .collect();
    core::iter::from_fn(move || {
        let heads = lists.iter_mut().filter_map(|list| Some((list.peek()?.1.at, list)));
        heads.min_by_key(|(at, _)| *at)?.1.next()
    })
}

/// The least width of a failure, as a fraction of the gap that separates bars.
const REFUSALS_IN_A_GAP: u64 = 5;

/// How a request ended.
#[derive(Clone, Copy, PartialEq, Eq)]
enum RequestOutcome {
    Failed,
    /// It may or may not have taken effect.
    Unknown,
    Stale,
    Succeeded,
}

fn lane_outcome_bars(
    clients: &[ClientLane],
    gap: Span,
    lane: BandLane,
    name: Option<&str>,
    voice: Voice<'_>,
) -> Vec<BandSpan> {
    let outcome = |end: &OpEnd| match end.verdict {
        Verdict::Ok if end.is_stale_read => RequestOutcome::Stale,
        Verdict::Ok => RequestOutcome::Succeeded,
        Verdict::Failed => RequestOutcome::Failed,
        Verdict::Unknown => RequestOutcome::Unknown,
    };
    let mut spans: Vec<(Time, Time, RequestOutcome)> = Vec::new();
    for (from, end) in completed_ops(clients) {
        let (at, outcome) = (end.at, outcome(end));
        match spans.last_mut().filter(|last| from < last.1 + gap) {
            Some(last) if last.2 == outcome => last.1 = last.1.max(at),
            // Success fills the time around a failure, which would otherwise look like a longer outage.
            Some(last) => {
                let border = if last.2 == RequestOutcome::Succeeded { from.max(last.1) } else { last.1 }.min(at);
                last.1 = last.1.max(border);
                spans.push((border, at, outcome));
            }
            None => spans.push((from, at, outcome)),
        }
    }
    // A refusal takes next to no time, so it gets its width from the bar before it.
    let least = Span(gap.0 / REFUSALS_IN_A_GAP);
    for nth in 1..spans.len() {
        if let [before, (from, to, RequestOutcome::Failed | RequestOutcome::Unknown)] = &mut spans[nth - 1..=nth]
            && before.1 == *from
            && to.since(*from) < least
        {
            *from = (*to - least).max(before.0);
            before.1 = *from;
        }
    }
    let [succeed, are_stale, fail] = [say!("[requests] succeed"), say!("[reads] are stale"), say!("[requests] fail")]
        .each_ref()
        .map(|it| voice.label(it));
    let bar = |(nth, (from, to, outcome))| {
        let (class, ink, words, word) = match outcome {
            RequestOutcome::Succeeded => ("line-answers", ON_INK, &*succeed, "OK"),
            RequestOutcome::Stale => ("line-stalled", ON_INK, &*are_stale, "stale"),
            RequestOutcome::Failed => ("line-stalled", ON_INK, &*fail, "fail"),
            RequestOutcome::Unknown => ("line-answers is-refused", ON_OUTLINED, "outcome is unknown", "unknown"),
        };
        let Some(name) = name else { return BandSpan::new(from, to, lane, class, ink, &[words, word]) };
        // The bare name says whose lane this is, which is needed only once.
        let texts = [&[name, "’s ", words].concat(), &[name, ": ", word].concat(), name];
        BandSpan::new(from, to, lane, class, ink, &texts[..if nth == 0 { 3 } else { 2 }])
    };
    spans.into_iter().enumerate().map(bar).collect()
}

fn draw_bars(bars: &[BandSpan], scale: TimelineScale) -> Html {
    let mut canvas = scale.canvas();
    let add_label = |bar: &BandSpan| {
        let (top, height) = bar.lane.top_and_height();
        let area =
            Rect { left: scale.x_px(bar.from) + 1.0, top, right: scale.x_px(bar.to) - 1.0, bottom: top + height };
        let anchor = Anchor::start(point(area.left + 3.0, area.centre().y));
        let label = || {
            Label::new(bar.style, &bar.label_variants)
                .at(anchor)
                .within(area)
                .max_width((area.width() - 3.0).max(LABELLED_WIDTH_MIN))
                .sliding()
                .key(bar.from.0)
        };
        (area.width() >= LABELLED_WIDTH_MIN && bar.lane != BandLane::Edge).then(|| canvas.label(label()))
    };
    let labels: Vec<Option<usize>> = bars.iter().map(add_label).collect();
    let placed = canvas.place_labels(&mut AnchorMemory::default());
    html! {
        @for (bar, label) in bars.iter().zip(labels) {
            @let (top, height) = bar.lane.top_and_height();
            rect class=(bar.class) x=(scale.x_percent(bar.from)) y=(Coord(top)) width=(scale.width_percent(bar.from, bar.to)) height=(Coord(height)) {}
            (scale.draw_label_at(bar.from, label.and_then(|nth| placed[nth].as_ref())))
        }
    }
}

#[cfg(test)]
mod tests {
    use model::collections::chunked::ChunkedVec;
    use model::view::OpSpan;
    use sim::{EventId, ProcessId};

    use super::*;

    #[test]
    fn requests_share_a_bar_only_if_they_are_close_together_and_ended_alike() {
        let op = |(from, is_stale_read)| {
            let (event, result_label) = (EventId(0), String::new());
            let end = OpEnd {
                at: Time(from + 10),
                event,
                verdict: Verdict::Ok,
                result_label,
                is_stale_read,
                found_nothing: false,
            };
            OpSpan {
                label: say!("x = 1"),
                from: Time(from),
                invoke_event: event,
                completion: Some(end),
                is_read: false,
            }
        };
        let mut client = ClientLane { process: ProcessId(0), name: String::new(), ops: ChunkedVec::default() };
        [(0, false), (20, false), (500, false), (520, true)].into_iter().for_each(|one| client.ops.push(op(one)));
        let bars = lane_outcome_bars(&[client], Span(50), BandLane::Both, None, Voice::DEFAULT);
        let spans: Vec<_> = bars.iter().map(|bar| (bar.from.0, bar.to.0, &*bar.label_variants[1])).collect();
        assert_eq!(spans, [(0, 30, "OK"), (500, 520, "OK"), (520, 530, "stale")]);
    }

    #[test]
    fn a_quick_refusal_is_wide_enough_to_be_seen() {
        let mut client = ClientLane { process: ProcessId(0), name: String::new(), ops: ChunkedVec::default() };
        for (from, verdict) in [(0, Verdict::Ok), (500, Verdict::Failed), (900, Verdict::Ok)] {
            let (event, result_label) = (EventId(0), String::new());
            let end =
                OpEnd { at: Time(from + 1), event, verdict, result_label, is_stale_read: false, found_nothing: false };
            client.ops.push(OpSpan {
                label: say!("x = 1"),
                from: Time(from),
                invoke_event: event,
                completion: Some(end),
                is_read: false,
            });
        }
        let bars =
            lane_outcome_bars(&[client], Span(100 * REFUSALS_IN_A_GAP + 500), BandLane::Both, None, Voice::DEFAULT);
        assert!(bars[1].to.since(bars[1].from) >= Span(100) && bars[0].to == bars[1].from);
    }

    #[test]
    fn two_leaders_at_once_have_a_lane_each() {
        let snapshot = crate::fixture::deposed_leader_lab().snapshot();
        let bars = leader_bars(&snapshot.overview, Some("term"), Voice::DEFAULT);
        let [gap, old, new] = &bars[..] else { panic!("{} bars", bars.len()) };
        assert_eq!([&gap.label_variants[0], &old.label_variants[0]], ["no leader", "A leads term 1"]);
        assert!(
            old.overlaps(new) && [gap.lane, old.lane, new.lane] == [BandLane::Both, BandLane::Upper, BandLane::Lower]
        );
    }

    #[test]
    fn a_leader_that_cant_commit_has_the_outage_under_it() {
        let snapshot = crate::fixture::deposed_leader_lab().snapshot();
        let mut bars = leader_bars(&snapshot.overview, None, Voice::DEFAULT);
        let [stall] = &snapshot.overview.stalls.as_ref().unwrap()[..] else { panic!("{:?}", snapshot.overview.stalls) };
        add_stall(&mut bars, stall, Voice::DEFAULT);
        let [_, old, new, stopped, still_stopped] = &bars[..] else { panic!("{} bars", bars.len()) };
        assert_eq!((stopped.label_variants[0].as_str(), stopped.to), ("writes stopped", new.from));
        assert!(stopped.overlaps(old) && [old.lane, stopped.lane] == [BandLane::Upper, BandLane::Lower]);
        // The client is cut off from the new leader.
        assert!(still_stopped.lane == BandLane::Edge && (still_stopped.from, still_stopped.to) == (new.from, stall.to));
    }

    #[test]
    fn an_outage_fills_only_the_time_that_no_request_tells_of() {
        let bar = |from, to| BandSpan::new(Time(from), Time(to), BandLane::Both, "", ON_INK, &[]);
        let mut bars = vec![bar(0, 15), bar(20, 30), bar(50, 60)];
        add_stall(&mut bars, &Stall { from: Time(10), to: Time(40), label: say!("stopped") }, Voice::DEFAULT);
        assert_eq!(bars[3..].iter().map(|bar| (bar.from.0, bar.to.0)).collect::<Vec<_>>(), [(15, 20), (30, 40)]);
    }

    #[test]
    fn a_timeout_is_not_labelled_as_a_failure() {
        let state = crate::fixture::course_lab("five-browsers");
        state.seek(model::testing::ms(16_000));
        let bars = request_outcome_bars(&state.facts(), &state.snapshot(), Span(1));
        assert_eq!(bars.iter().map(|bar| &*bar.label_variants[1]).collect::<Vec<_>>(), ["unknown"; 5]);
    }
}
