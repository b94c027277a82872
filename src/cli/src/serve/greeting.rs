//! What a host is told: the addresses that the room can open, one of them as a QR code, and where to lead it from.

use std::fmt::Write as _;

use qrcode::QrCode;
use qrcode::render::unicode::Dense1x2;

use super::room::Room;
use super::ways::{Place, Way};

/// What is printed once the site can be opened, with a QR code if it is for people to see.
pub(super) fn greeting(what: &str, place: &Place, ways: &[Way], room: Option<&Room>, seen: bool) -> String {
    let mut text = format!("Serving {what} at {}\n{}", place.here(), for_others(place, ways, seen));
    if let Some(room) = room {
        text += &format!("You lead the room from {}\n", room.lead(&place.here()));
        if !place.at.ip().is_loopback() {
            text += "Keep that key to yourself; if you lead from a phone, it crosses the Wi-Fi in the clear\n";
        }
    }
    text
}

/// Who else can open the site, and where.
fn for_others(place: &Place, ways: &[Way], seen: bool) -> String {
    if place.at.ip().is_loopback() && place.given.is_none() {
        return "Only this machine can open it; with --bind 0.0.0.0, everyone on its network can\n".into();
    }
    let addresses = place.addresses(ways);
    let Some((first, _)) = addresses.first() else {
        return "This machine is on no network yet: once it is, start this again to see the room's address\n".into();
    };
    let mut text = "Everyone on the same network can open it at\n".to_owned();
    for (address, name) in &addresses {
        // Writing to a string does not fail.
        let _ = writeln!(text, "  {address}  ({name})");
    }
    if seen && let Ok(code) = QrCode::new(first) {
        text += &on_white(&code.render::<Dense1x2>().build());
    }
    text
}

/// Black on white whatever the terminal's colours are: not every phone reads a code in negative.
fn on_white(code: &str) -> String {
    code.lines().map(|line| format!("\u{1b}[30;107m{line}\u{1b}[0m\n")).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn way(ip: &str, name: &str) -> Way {
        Way { ip: ip.parse().unwrap(), name: name.into() }
    }

    fn place(at: &str) -> Place {
        Place::new(at.parse().unwrap(), &"/a/".parse().unwrap())
    }

    fn greet(at: &str, ways: &[Way], seen: bool) -> String {
        greeting("dist", &place(at), ways, None, seen)
    }

    #[test]
    fn a_host_alone_is_told_how_to_let_others_in() {
        let text = greet("127.0.0.1:80", &[], true);
        assert!(text.starts_with("Serving dist at http://127.0.0.1:80/a/\nOnly this machine"), "{text}");
        assert!(text.contains("--bind 0.0.0.0"), "{text}");
        assert!(greet("[::1]:81", &[], true).starts_with("Serving dist at http://[::1]:81/a/\n"));
    }

    #[test]
    fn the_room_is_given_every_address_and_a_code_for_the_first() {
        let ways = [way("192.168.1.20", "wlan0"), way("172.17.0.1", "docker0")];
        let text = greet("0.0.0.0:8080", &ways, true);
        let list = "  http://192.168.1.20:8080/a/  (wlan0)\n  http://172.17.0.1:8080/a/  (docker0)\n";
        assert!(text.contains(list), "{text}");
        let code = QrCode::new("http://192.168.1.20:8080/a/").unwrap().render::<Dense1x2>().build();
        assert!(text.ends_with(&on_white(&code)), "{text}");
        assert!(greet("0.0.0.0:8080", &ways, false).ends_with(list), "a file gets no picture");
    }

    #[test]
    fn an_address_that_the_host_gives_comes_first_and_is_in_the_code() {
        let place = Place { given: "192.168.1.20".parse().ok(), ..place("0.0.0.0:8080") };
        let text = greeting("dist", &place, &[way("172.20.0.2", "eth0")], None, true);
        assert!(text.contains("open it at\n  http://192.168.1.20:8080/a/  (--address)\n  http://172.20.0.2"), "{text}");
        let code = QrCode::new("http://192.168.1.20:8080/a/").unwrap().render::<Dense1x2>().build();
        assert!(text.ends_with(&on_white(&code)), "{text}");
    }

    #[test]
    fn a_machine_without_a_network_says_so() {
        assert!(greet("0.0.0.0:8080", &[], true).contains("on no network"));
    }

    #[test]
    fn the_presenter_is_told_last_where_to_lead_from() {
        let ways = [way("192.168.1.20", "wlan0")];
        let cases = [
            ("127.0.0.1:80", "127.0.0.1:80", false),
            ("0.0.0.0:80", "127.0.0.1:80", true),
            ("192.168.1.20:80", "192.168.1.20:80", true),
        ];
        for (at, from, is_warned) in cases {
            let room = Room::new(place(at)).unwrap();
            let text = greeting("dist", &place(at), &ways, Some(&room), true);
            let added = text.strip_prefix(&greet(at, &ways, true)).expect("all else is as without a room");
            let start = format!("You lead the room from http://{from}/a/presenter/#key=");
            let (key, rest) = added.strip_prefix(&start).and_then(|rest| rest.split_once('\n')).expect(added);
            assert_eq!((key.len(), rest.contains("in the clear")), (20, is_warned), "{added}");
        }
    }
}
