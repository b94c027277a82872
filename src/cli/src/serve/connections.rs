//! Connections: how many there are, how long they may be slow, and how they end.
//!
//! It knows nothing of what is served.

use std::io;
use std::pin::pin;
use std::sync::Arc;
use std::time::Duration;

use axum::Router;
use axum::serve::Listener;
use hyper::server::conn::http1;
use hyper::service::{Service as _, service_fn};
use hyper_util::rt::{TokioIo, TokioTimer};
use hyper_util::server::graceful::GracefulShutdown;
use hyper_util::service::TowerToHyperService;
use tokio::net::TcpListener;
use tokio::sync::Semaphore;
use tokio::time::timeout;
use tokio_io_timeout::TimeoutStream;

use super::peer::{Peer, Tally};

/// A request's line and headers together, in bytes. The course's own have a tenth of it.
const HEAD_SIZE_MAX: usize = 16 << 10;

/// What one reader may cost the others.
#[derive(Clone, Copy, Debug)]
pub(super) struct Limits {
    /// Connections at once. Who comes next waits until one ends.
    pub(super) connections: usize,
    /// How long a request may take to arrive, and how long a connection may rest between two.
    pub(super) request: Duration,
    /// How long a reader may take in nothing of an answer.
    pub(super) stall: Duration,
    /// How long answers on their way may go on once the server is asked to stop.
    pub(super) farewell: Duration,
}

impl Limits {
    /// Room for some 600 browsers of six connections each, if the system lets this process open as many files: a
    /// connection is one, and what it reads another.
    pub(super) fn of_this_machine() -> Self {
        let files = rlimit::increase_nofile_limit(8192).unwrap_or(256);
        let connections = usize::try_from(files / 2).unwrap_or(usize::MAX).saturating_sub(32).clamp(32, 4000);
        Self {
            connections,
            request: Duration::from_secs(20),
            stall: Duration::from_secs(30),
            farewell: Duration::from_secs(5),
        }
    }
}

/// Answers everyone who connects, until `stop`. Then it takes no more connections, and lets answers on their way end.
///
/// `share` says how many connections a peer may hold, given whether half of all are taken. One more is closed at once.
pub(super) async fn serve(
    mut listener: TcpListener,
    site: Router,
    limits: Limits,
    share: impl Fn(Peer, bool) -> usize,
    stop: impl Future<Output = ()>,
) {
    let mut http = http1::Builder::new();
    http.timer(TokioTimer::new()).header_read_timeout(limits.request).max_header_size(HEAD_SIZE_MAX);
    // Who has said all still wants the answer.
    http.half_close(true);
    let places = Arc::new(Semaphore::new(limits.connections));
    let tally = Tally::default();
    let open = GracefulShutdown::new();
    let mut stop = pin!(stop);
    loop {
        let next = async {
            let place = Arc::clone(&places).acquire_owned().await;
            // Axum's way to accept: it waits and tries again when the system has no more files to give.
            (Listener::accept(&mut listener).await, place)
        };
        let ((stream, from), place) = tokio::select! {
            next = next => next,
            () = &mut stop => break,
        };
        let Ok(to) = stream.local_addr() else { continue };
        let peer = Peer::new(from.ip(), to.ip());
        let is_busy = places.available_permits() < limits.connections / 2;
        let Some(counted) = tally.add(peer.address, share(peer, is_busy)) else { continue };
        // Without it small answers wait for the reader's acknowledgement of those before. It works without, only slower.
        let _ = stream.set_nodelay(true);
        let mut stream = TimeoutStream::new(stream);
        stream.set_write_timeout(Some(limits.stall));
        let site = TowerToHyperService::new(site.clone());
        let service = service_fn(move |mut request: hyper::Request<_>| {
            request.extensions_mut().insert(peer);
            site.call(request)
        });
        let connection = open.watch(http.serve_connection(TokioIo::new(Box::pin(stream)), service));
        tokio::spawn(async move {
            // Readers leave in the middle of things, and send nonsense. Neither is news to the host.
            let _ = connection.await;
            drop((counted, place));
        });
    }
    drop(listener);
    let _ = timeout(limits.farewell, open.shutdown()).await;
}

/// Ends when the process is asked to: by Ctrl-C, or by SIGTERM where there is one.
pub(super) fn asked_to_stop() -> io::Result<impl Future<Output = ()>> {
    #[cfg(unix)]
    {
        use tokio::signal::unix::{SignalKind, signal};
        let (mut interrupt, mut terminate) = (signal(SignalKind::interrupt())?, signal(SignalKind::terminate())?);
        Ok(async move {
            tokio::select! {
                _ = interrupt.recv() => {}
                _ = terminate.recv() => {}
            }
        })
    }
    #[cfg(not(unix))]
    Ok(async {
        // If it can't be heard, the system ends the process by itself.
        if tokio::signal::ctrl_c().await.is_err() {
            std::future::pending::<()>().await;
        }
    })
}

#[cfg(test)]
mod tests {
    use std::net::SocketAddr;
    use std::time::Instant;

    use axum::routing::get;
    use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
    use tokio::net::TcpStream;
    use tokio::sync::oneshot;

    use super::*;

    /// More than the system keeps for a reader who takes nothing.
    const LARGE: usize = 64 << 20;
    const SHORT: Duration = Duration::from_millis(200);
    const LONG: Duration = Duration::from_secs(60);
    const PATIENT: Limits = Limits { connections: 100, request: LONG, stall: LONG, farewell: LONG };

    /// A server with these limits. It stops when the sender is used or dropped, and its task ends then.
    async fn start(limits: Limits) -> (SocketAddr, oneshot::Sender<()>, tokio::task::JoinHandle<()>) {
        start_sharing(limits, |_, _| usize::MAX).await
    }

    async fn start_sharing(
        limits: Limits,
        share: fn(Peer, bool) -> usize,
    ) -> (SocketAddr, oneshot::Sender<()>, tokio::task::JoinHandle<()>) {
        let site =
            Router::new().route("/", get(|| async { "here" })).route("/large", get(|| async { vec![b'x'; LARGE] }));
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let at = listener.local_addr().unwrap();
        let (stop, stopped) = oneshot::channel();
        let server = tokio::spawn(serve(listener, site, limits, share, async { drop(stopped.await) }));
        (at, stop, server)
    }

    async fn connect(at: SocketAddr, words: &str) -> TcpStream {
        let mut stream = TcpStream::connect(at).await.unwrap();
        stream.write_all(words.as_bytes()).await.unwrap();
        stream
    }

    /// All that is still sent, until the server closes, however it does.
    async fn rest(mut stream: TcpStream) -> Vec<u8> {
        let mut read = Vec::new();
        let _ = timeout(LONG, stream.read_to_end(&mut read)).await.expect("the server closes the connection");
        read
    }

    fn is_answer(read: &[u8]) -> bool {
        read.starts_with(b"HTTP/1.1 200 OK\r\n") && read.ends_with(b"here")
    }

    const ASK: &str = "GET / HTTP/1.1\r\nhost: x\r\n\r\n";
    const ASK_ONCE: &str = "GET / HTTP/1.1\r\nhost: x\r\nconnection: close\r\n\r\n";
    const ASK_LARGE: &str = "GET /large HTTP/1.1\r\nhost: x\r\nconnection: close\r\n\r\n";

    #[tokio::test]
    async fn who_sends_a_request_byte_by_byte_is_cut_off() {
        let (at, _stop, _) = start(Limits { request: SHORT, ..PATIENT }).await;
        let mut slow = connect(at, "GET / HTTP/1.1\r\nx: ").await;
        let started = Instant::now();
        while slow.write_all(b"x").await.is_ok() {
            assert!(started.elapsed() < LONG, "a request without an end is read for ever");
            tokio::time::sleep(SHORT / 10).await;
        }
        assert!(is_answer(&rest(connect(at, ASK_ONCE).await).await), "others are served");
    }

    #[tokio::test]
    async fn who_asks_for_nothing_more_gives_the_place_to_others() {
        let (at, _stop, _) = start(Limits { connections: 1, request: SHORT, ..PATIENT }).await;
        let resting = connect(at, ASK).await;
        let waiting = connect(at, ASK_ONCE).await;
        assert!(is_answer(&rest(waiting).await));
        assert!(is_answer(&rest(resting).await));
    }

    #[tokio::test]
    async fn who_takes_in_nothing_of_an_answer_is_cut_off() {
        let (at, _stop, _) = start(Limits { connections: 1, stall: SHORT, ..PATIENT }).await;
        let stalled = connect(at, ASK_LARGE).await;
        // There is one place only: this is answered once the first reader has lost it.
        assert!(is_answer(&rest(connect(at, ASK_ONCE).await).await));
        assert!(rest(stalled).await.len() < LARGE);
    }

    #[tokio::test]
    async fn an_address_that_holds_its_share_gets_no_more_until_it_closes_one() {
        let (at, _stop, _) = start_sharing(PATIENT, |_, _| 2).await;
        let (_resting, mut second) = (connect(at, "").await, connect(at, "").await);
        assert_eq!(rest(connect(at, ASK_ONCE).await).await, b"");
        second.write_all(ASK_ONCE.as_bytes()).await.unwrap();
        assert!(is_answer(&rest(second).await));
        assert!(is_answer(&rest(connect(at, ASK_ONCE).await).await));
    }

    #[tokio::test]
    async fn a_server_is_busy_once_half_of_its_connections_are_taken() {
        let unless_busy = |_, is_busy| if is_busy { 0 } else { usize::MAX };
        let (at, _stop, _) = start_sharing(Limits { connections: 4, ..PATIENT }, unless_busy).await;
        let _first = connect(at, "").await;
        assert!(is_answer(&rest(connect(at, ASK_ONCE).await).await));
        let _second = connect(at, "").await;
        assert_eq!(rest(connect(at, ASK_ONCE).await).await, b"");
    }

    #[tokio::test]
    async fn a_body_that_nobody_wants_is_not_waited_for() {
        let (at, _stop, _) = start(PATIENT).await;
        let asked = "POST / HTTP/1.1\r\nhost: x\r\ncontent-length: 99999999999\r\n\r\nonly this";
        let answer = rest(connect(at, asked).await).await;
        assert!(answer.starts_with(b"HTTP/1.1 405 "), "{}", String::from_utf8_lossy(&answer));
    }

    #[tokio::test]
    async fn headers_without_end_are_refused() {
        let (at, _stop, _) = start(PATIENT).await;
        let asked = format!("GET / HTTP/1.1\r\nx: {}", "x".repeat(2 * HEAD_SIZE_MAX));
        let answer = rest(connect(at, &asked).await).await;
        assert!(answer.starts_with(b"HTTP/1.1 431 "), "{}", String::from_utf8_lossy(&answer));
    }

    #[tokio::test]
    async fn a_server_that_stops_finishes_its_answers_and_keeps_nobody_waiting() {
        let (at, stop, server) = start(PATIENT).await;
        let resting = connect(at, ASK).await;
        let mut reading = connect(at, ASK_LARGE).await;
        let mut first = [0; 4];
        reading.read_exact(&mut first).await.unwrap();
        stop.send(()).unwrap();
        assert!(is_answer(&rest(resting).await));
        assert!(rest(reading).await.len() > LARGE, "the answer on its way arrives whole");
        timeout(LONG, server).await.expect("the server ends").unwrap();
        assert!(TcpStream::connect(at).await.is_err(), "nobody else is let in");
    }

    #[tokio::test]
    async fn a_server_that_stops_does_not_wait_for_ever() {
        let (at, stop, server) = start(Limits { farewell: SHORT, ..PATIENT }).await;
        let mut stalled = connect(at, ASK_LARGE).await;
        stalled.read_exact(&mut [0; 4]).await.unwrap();
        stop.send(()).unwrap();
        timeout(LONG, server).await.expect("the server ends").unwrap();
    }
}
