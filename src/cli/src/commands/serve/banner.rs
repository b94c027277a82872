//! The text that `cutset serve` prints at startup: the site's URLs, a QR code, and the presenter's URL.

use qrcode::QrCode;
use qrcode::render::unicode::Dense1x2;

use crate::server::{Endpoint, Room};

const ANSI_BLACK_ON_WHITE: &str = "\x1b[30;107m";
const ANSI_RESET: &str = "\x1b[0m";

/// Renders the banner. It includes the QR code only in a terminal.
pub(super) fn render(site_name: &str, endpoint: &Endpoint, room: Option<&Room>, is_terminal: bool) -> String {
    let local_url = endpoint.local_url();
    let mut text = format!("Serving {site_name} at {local_url}\n");
    text += &describe_network_access(endpoint, is_terminal);
    if let Some(room) = room {
        text += &format!("You lead the room from {}\n", room.presenter_url(&local_url));
        if !endpoint.socket.ip().is_loopback() {
            text += "Keep that key to yourself; if you lead from a phone, it crosses the Wi-Fi unencrypted\n";
        }
    }
    text
}

fn describe_network_access(endpoint: &Endpoint, is_terminal: bool) -> String {
    if endpoint.socket.ip().is_loopback() && endpoint.public_host.is_none() {
        return "Only this machine can open it; with --bind 0.0.0.0, everyone on its network can\n".into();
    }
    let urls = endpoint.network_urls();
    let Some(likeliest) = urls.first() else {
        return "This machine isn't on a network; connect it and restart the server to see the room's address\n".into();
    };
    let mut text = "Everyone on the same network can open it at\n".to_owned();
    for entry in &urls {
        text += &format!("  {}  ({})\n", entry.url, entry.label);
    }
    if is_terminal && let Ok(code) = QrCode::new(&likeliest.url) {
        text += &render_qr_code(&code);
    }
    text
}

/// Renders black on white whatever the terminal's theme, because some phones can't scan an inverted code.
fn render_qr_code(code: &QrCode) -> String {
    let image = code.render::<Dense1x2>().build();
    image.lines().map(|line| format!("{ANSI_BLACK_ON_WHITE}{line}{ANSI_RESET}\n")).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::server::endpoint::Interface;

    fn interface(ip: &str, name: &str) -> Interface {
        Interface { ip: ip.parse().unwrap(), name: name.into() }
    }

    /// Returns an endpoint under `/a/`, on a machine with two networks.
    fn endpoint(socket: &str) -> Endpoint {
        Endpoint {
            list_interfaces: |_| vec![interface("192.168.1.20", "wlan0"), interface("172.17.0.1", "docker0")],
            ..Endpoint::new(socket.parse().unwrap(), "/a/".parse().unwrap(), None)
        }
    }

    fn terminal_banner(endpoint: &Endpoint) -> String {
        render("dist", endpoint, None, true)
    }

    fn qr_code(url: &str) -> String {
        render_qr_code(&QrCode::new(url).unwrap())
    }

    #[test]
    fn on_loopback_it_explains_how_to_let_others_in() {
        let text = terminal_banner(&endpoint("127.0.0.1:80"));
        assert!(text.starts_with("Serving dist at http://127.0.0.1:80/a/\nOnly this machine"), "{text}");
        assert!(text.contains("--bind 0.0.0.0"), "{text}");
        assert!(terminal_banner(&endpoint("[::1]:81")).starts_with("Serving dist at http://[::1]:81/a/\n"));
    }

    #[test]
    fn it_lists_every_url_with_a_qr_code_for_the_first() {
        let endpoint = endpoint("0.0.0.0:8080");
        let text = terminal_banner(&endpoint);
        let list = "  http://192.168.1.20:8080/a/  (wlan0)\n  http://172.17.0.1:8080/a/  (docker0)\n";
        assert!(text.contains(list), "{text}");
        assert!(text.ends_with(&qr_code("http://192.168.1.20:8080/a/")), "{text}");
        assert!(render("dist", &endpoint, None, false).ends_with(list), "a log file gets no QR code");
    }

    #[test]
    fn an_explicit_address_comes_first_and_gets_the_qr_code() {
        let text = terminal_banner(&Endpoint { public_host: "10.0.0.5".parse().ok(), ..endpoint("0.0.0.0:8080") });
        assert!(text.contains("open it at\n  http://10.0.0.5:8080/a/  (--address)\n  http://192.168.1.20"), "{text}");
        assert!(text.ends_with(&qr_code("http://10.0.0.5:8080/a/")), "{text}");
    }

    #[test]
    fn it_mentions_a_missing_network() {
        let offline = Endpoint { list_interfaces: |_| Vec::new(), ..endpoint("0.0.0.0:8080") };
        assert!(terminal_banner(&offline).contains("isn't on a network"));
    }

    #[test]
    fn the_presenter_url_comes_last() {
        let cases = [
            ("127.0.0.1:80", "127.0.0.1:80", false),
            ("0.0.0.0:80", "127.0.0.1:80", true),
            ("192.168.1.20:80", "192.168.1.20:80", true),
        ];
        for (socket, host, has_warning) in cases {
            let endpoint = endpoint(socket);
            let room = Room::new(endpoint.clone()).unwrap();
            let text = render("dist", &endpoint, Some(&room), true);
            let added = text.strip_prefix(&terminal_banner(&endpoint)).expect("a room only adds lines at the end");
            let prefix = format!("You lead the room from http://{host}/a/presenter/#key=");
            let (key, rest) = added.strip_prefix(&prefix).and_then(|rest| rest.split_once('\n')).expect(added);
            assert_eq!(key.len(), 20, "{added}");
            assert_eq!(rest.contains("unencrypted"), has_warning, "{added}");
        }
    }
}
