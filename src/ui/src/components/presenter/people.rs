//! The room on the desk: who is here, how they get in, and opening and closing it.

use core::iter::repeat_n;

use leptos::prelude::*;
use leptos::task::spawn_local;
use model::words::pluralize;
use viz::dom::events::closest;
use web_sys::{Event, ScrollIntoViewOptions, ScrollLogicalPosition};

use super::button::DeskButton;
use super::client::{Connection, Desk, Request};
use super::{Confirmation, Presenter};
use crate::components::widgets::target_value;

/// The most pages that get a ring.
const RINGS_MAX: usize = 120;

/// How many are here, and how many follow. It stands at the top of the desk, where it is seen without scrolling.
#[component]
pub(super) fn Attendance(presenter: Presenter) -> impl IntoView {
    let room = presenter.room;
    let who = move || {
        let [following, own, quiet] = room.read().server.here;
        let own = (own > 0).then(|| format!(", {} on their own", pluralize(own as u64, "is", "are")));
        let quiet = (quiet > 0).then(|| format!(", {} gone quiet", pluralize(quiet as u64, "has", "have")));
        let following = pluralize(following as u64, "follows", "follow");
        format!(" {following} you{}{}.", own.unwrap_or_default(), quiet.unwrap_or_default())
    };
    view! {
        <p class="desk-attendance" hidden=move || !room.read().has_room()>
            <strong data-here>{move || format!("{} here.", pluralize(room.read().participant_count() as u64, "is", "are"))}</strong>
            <span data-who hidden=move || room.read().participant_count() == 0>{who}</span>
        </p>
    }
}

#[component]
pub(super) fn People(presenter: Presenter) -> impl IntoView {
    let room = presenter.room;
    let here = Memo::new(move |_| room.read().server.here);
    let rings = move || {
        let kinds =
            ["follows", "own", "quiet"].into_iter().zip(here.get()).flat_map(|(kind, count)| repeat_n(kind, count));
        kinds
            .take(RINGS_MAX)
            .map(|kind| view! { <i class=format!("room-ring is-{kind}") aria-hidden="true"></i> })
            .collect_view()
    };
    let ask_server = move |request, if_unanswered: &'static str| {
        let answered = presenter.send_request(&request);
        spawn_local(async move {
            if answered.await.is_falsy() {
                presenter.status.set(if_unanswered.to_owned());
            }
        });
    };
    let open = move || {
        ask_server(
            Request::OpenRoom,
            "The server doesn’t answer. Start it again, and open the address that it prints.",
        );
    };
    let close = move |_| {
        if presenter.confirm_on_second_press(Confirmation::CloseRoom) {
            ask_server(Request::CloseRoom, "The server didn’t answer, so the room is still open.");
        }
    };
    let invite = move || {
        presenter.update_desk(|desk| desk.invites = !desk.invites);
        drop(presenter.send_request(&Request::FindAddresses));
        if room.with(|room| room.desk.invites && !room.has_screen && !room.is_remote) {
            presenter.open_projector(None);
        }
    };
    let crowded = move || room.read().server.crowded.first().cloned();
    view! {
        <div class="desk-people" data-people hidden=move || matches!(room.read().connection, Connection::None | Connection::Refused)>
            <DeskButton id="open" when=move || room.read().connection == Connection::Closed on_press=open>"Open the room"</DeskButton>
            <div data-in-room hidden=move || !room.read().has_room()>
                <p hidden=move || here.get() != [0; 3]>"A page that was opened before the room needs a reload."</p>
                <p class="room-rings" data-rings>{rings}</p>
                <p class="desk-alarm" data-crowded hidden=move || crowded().is_none()>
                    <span>
                        "More than four pages come from "{crowded}", and only four count. A router can hide a whole room behind one address."
                    </span>
                    " "<DeskButton id="count" on_press=move || drop(presenter.send_request(&Request::CountAll))>"Count them all"</DeskButton>
                </p>
                <div class="desk-do">
                    <DeskButton id="invite" on_press=invite>{move || if room.read().desk.invites { "Hide the address" } else { "Show the address" }}</DeskButton>
                </div>
                <JoinInstructions presenter/>
                <button class="btn is-quiet" type="button" data-desk="close" on:click=close>
                    {move || if presenter.confirming.get() == Some(Confirmation::CloseRoom) { "Yes, close it for everyone" } else { "Close the room" }}
                </button>
            </div>
        </div>
    }
}

/// The Wi-Fi and the address for participants, and the QR code for the presenter's phone.
#[component]
fn JoinInstructions(presenter: Presenter) -> impl IntoView {
    let room = presenter.room;
    let addresses = Memo::new(move |_| room.read().addresses.clone().unwrap_or_default());
    let address = Memo::new(move |_| {
        addresses.with(|all| all.iter().find(|one| one.address == room.read().desk.way).or(all.first()).cloned())
    });
    let field = move |label, id, value: fn(&mut Desk) -> &mut String| {
        let shown = Memo::new(move |_| value(&mut room.read().desk.clone()).clone());
        let on_input = move |event| presenter.update_desk(|desk| *value(desk) = target_value(&event));
        view! { <label>{label}<input type="text" maxlength="63" autocomplete="off" spellcheck="false" data-keeps=id prop:value=shown on:input=on_input/></label> }
    };
    // The code holds the room's key, so it is in the page only while it is unfolded.
    let shows_code = RwSignal::new(false);
    let options = move || {
        addresses
            .get()
            .into_iter()
            .map(|one| view! { <option value=one.address.clone()>{format!("{} ({})", one.address, one.name)}</option> })
            .collect_view()
    };
    view! {
        <details on:toggle=|event: Event| _ = scroll_to_opened_details(&event)>
            <summary>"Wi-Fi name and password"</summary>
            <p class="desk-small">"The projector shows them with the address."</p>
            {field("Wi-Fi name", "wifi", |desk| &mut desk.wifi)}
            {field("Password", "password", |desk| &mut desk.password)}
            <label data-ways hidden=move || { addresses.read().len() < 2 }>
                "Address"
                <select data-keeps="way" prop:value=move || address.get().unwrap_or_default().address
                    on:change=move |event| presenter.update_desk(|desk| desk.way = target_value(&event))>{options}</select>
            </label>
        </details>
        <details data-remote hidden=move || address.read().is_none() on:toggle=move |event: Event| shows_code.set(scroll_to_opened_details(&event))>
            <summary>"Use your phone as a remote"</summary>
            <p class="desk-small">"Scan this on the room’s Wi-Fi. Whoever scans it leads the room, so keep it off the projector."</p>
            <div data-remote-code>{move || address.get().filter(|_| shows_code.get()).map(|address| view! { <QrCode rows=address.lead/> })}</div>
        </details>
    }
}

/// Scrolls a `<details>` into view if it has just opened, and returns whether it has.
fn scroll_to_opened_details(toggle: &Event) -> bool {
    let Some(details) = closest(toggle, "details[open]") else { return false };
    request_animation_frame(move || {
        let options = ScrollIntoViewOptions::new();
        options.set_block(ScrollLogicalPosition::Nearest);
        details.scroll_into_view_with_scroll_into_view_options(&options);
    });
    true
}

#[component]
fn QrCode(rows: Vec<String>) -> impl IntoView {
    let modules: Vec<_> = rows
        .iter()
        .enumerate()
        .flat_map(|(y, row)| row.match_indices('1').map(move |(x, _)| format!("M{x} {y}h1v1h-1z")))
        .collect();
    view! {
        <svg class="qr" viewBox=format!("-4 -4 {0} {0}", rows.len() + 8) role="img" aria-label="This window’s address and the room’s key, as a QR code">
            <path d=modules.concat()/>
        </svg>
    }
}
