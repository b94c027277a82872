//! The timer, beside the plan: a track's from the moment at which people arrive, or else the lesson's.

use core::time::Duration;

use leptos::prelude::*;

use super::Presenter;
use super::button::DeskButton;
use super::client::Stopwatch;
use super::notes::duration_minutes;

const TICK_INTERVAL: Duration = Duration::from_millis(500);

/// Returns the time since 1970, which the laptop and the phone share.
pub(super) fn unix_time_ms() -> u64 {
    js_sys::Date::now() as u64
}

impl Stopwatch {
    const fn is_running(self) -> bool {
        self.since > 0
    }

    fn elapsed_ms(self, now: u64) -> u64 {
        self.spent + if self.is_running() { now.saturating_sub(self.since) } else { 0 }
    }
}

/// Formats minutes and seconds, after the hours if there are any.
fn format_clock(seconds: u64) -> String {
    match (seconds / 3_600, seconds / 60 % 60, seconds % 60) {
        (0, minutes, seconds) => format!("{minutes}:{seconds:02}"),
        (hours, minutes, seconds) => format!("{hours}:{minutes:02}:{seconds:02}"),
    }
}

#[component]
pub(super) fn Timer(presenter: Presenter) -> impl IntoView {
    let (tick, stopwatch) = (Trigger::new(), move || presenter.room.read().desk.time);
    set_interval(move || tick.notify(), TICK_INTERVAL);
    let seconds = Memo::new(move |_| {
        tick.track();
        stopwatch().elapsed_ms(unix_time_ms()) / 1_000
    });
    // The current section's plan in words, and its minutes unless it is off the track.
    let plan = Memo::new(move |_| {
        let (notes, track, position) =
            (presenter.notes.read_value(), presenter.chosen_track_id(), presenter.position.get()?);
        let (section, (from, to)) = (&notes.sections[position], notes.agenda.planned_minute_range(&track, position));
        let text = match notes.agenda.timetable_slot(&track, &section.lesson_id) {
            None if notes.agenda.track(&track).is_some() => {
                return Some(("This lesson is not on your track.".to_owned(), None));
            }
            None => format!("{to} of {} min planned by the end of this section", duration_minutes(&section.lesson)),
            Some(_) if notes.agenda.is_skipped(&track, position) => "Your track skips this section.".to_owned(),
            Some(_) if from == to => "This section has no time of its own in the plan.".to_owned(),
            Some(_) => {
                format!(
                    "This section is planned from {} to {} on the timer.",
                    format_clock(from * 60),
                    format_clock(to * 60)
                )
            }
        };
        Some((text, Some((from, to))))
    });
    let (planned, minute) = (move || plan.get()?.1.filter(|_| seconds.get() > 0), move || seconds.get() / 60);
    let pace = move || match planned()? {
        (_, to) if minute() > to => Some(format!("{} min behind", minute() - to)),
        (from, _) if minute() < from => Some(format!("{} min ahead", from - minute())),
        _ => Some("On time".to_owned()),
    };
    let set = move |spent, runs| {
        presenter.update_desk(|desk| desk.time = Stopwatch { spent, since: if runs { unix_time_ms() } else { 0 } });
    };
    let reset = move || {
        set(0, stopwatch().is_running());
        presenter.status.set("The timer is at zero.".to_owned());
    };
    view! {
        <div class="desk-time">
            <p class="desk-clock"><output role="timer" data-clock>{move || format_clock(seconds.get())}</output><b data-pace>{pace}</b></p>
            <p class="desk-small" data-plan>{move || plan.get().map(|(text, _)| text)}</p>
            <div class="desk-do">
                <div class="group">
                    <DeskButton id="time" on_press=move || set(stopwatch().elapsed_ms(unix_time_ms()), !stopwatch().is_running())>
                        {move || if stopwatch().is_running() { "Pause timer" } else { "Start timer" }}
                    </DeskButton>
                    <DeskButton id="zero" on_press=reset>"Reset timer"</DeskButton>
                </div>
                <DeskButton id="align" when=move || planned().is_some_and(|(from, to)| !(from..=to).contains(&minute()))
                    on_press=move || planned().map_or((), |(from, _)| set(from * 60_000, stopwatch().is_running()))>"Set timer to plan"</DeskButton>
            </div>
        </div>
    }
}
