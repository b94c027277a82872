//! The accept loop, with connection limits, timeouts and graceful shutdown. It doesn't know what is being served.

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

use super::peer::{ConnectionCounts, Peer};

/// The limit for a request line and its headers together. The course's own requests need a tenth of it.
const HEADER_BYTES_MAX: usize = 16 * 1024;

const WANTED_OPEN_FILES: u64 = 8192;
/// Assumed if the open-file limit can't be read or raised.
const FALLBACK_OPEN_FILES: u64 = 256;
/// Descriptors that are left for the rest of the program.
const RESERVED_OPEN_FILES: u64 = 64;
/// The socket, and the file that is being sent.
const OPEN_FILES_PER_CONNECTION: u64 = 2;
const FEWEST_CONNECTIONS: u64 = 32;
const MOST_CONNECTIONS: u64 = 4000;

/// Limits that keep one client from starving the others.
#[derive(Clone, Copy, Debug)]
pub(super) struct Limits {
    /// Further clients wait until a connection closes.
    connections_max: usize,
    /// The time allowed for a request's headers to arrive, which includes idle time between requests.
    header_timeout: Duration,
    /// The time that a client may go without reading any of a response.
    write_timeout: Duration,
    /// The time that responses in flight get to finish at shutdown.
    shutdown_timeout: Duration,
}

impl Limits {
    /// Allows about 600 browsers with six connections each, if the process's open-file limit can be raised that far.
    pub(super) fn for_this_machine() -> Self {
        let open_files_max = rlimit::increase_nofile_limit(WANTED_OPEN_FILES).unwrap_or(FALLBACK_OPEN_FILES);
        let affordable_connections = open_files_max.saturating_sub(RESERVED_OPEN_FILES) / OPEN_FILES_PER_CONNECTION;
        Self {
            connections_max: affordable_connections.clamp(FEWEST_CONNECTIONS, MOST_CONNECTIONS) as usize,
            header_timeout: Duration::from_secs(20),
            write_timeout: Duration::from_secs(30),
            shutdown_timeout: Duration::from_secs(5),
        }
    }
}

/// Accepts connections until `shutdown` completes, and then lets responses in flight finish.
///
/// `peer_limit(peer, is_busy)` returns how many connections a peer may hold; any more are closed at once. The server is
/// busy when more than half of its connections are in use, counting the new one.
pub(super) async fn serve(
    mut listener: TcpListener,
    router: Router,
    limits: Limits,
    peer_limit: impl Fn(Peer, bool) -> usize,
    shutdown: impl Future<Output = ()>,
) {
    let mut http = http1::Builder::new();
    http.timer(TokioTimer::new()).header_read_timeout(limits.header_timeout).max_header_size(HEADER_BYTES_MAX);
    // A client that has closed its sending side still wants the response.
    http.half_close(true);
    let permits = Arc::new(Semaphore::new(limits.connections_max));
    let counts = ConnectionCounts::default();
    let graceful = GracefulShutdown::new();
    let mut shutdown = pin!(shutdown);
    loop {
        let accept = async {
            let permit = Arc::clone(&permits).acquire_owned().await;
            // Unlike Tokio's `accept`, Axum's waits and retries when file descriptors run out.
            let (stream, remote) = Listener::accept(&mut listener).await;
            (stream, remote, permit)
        };
        let (stream, remote, permit) = tokio::select! {
            accepted = accept => accepted,
            () = &mut shutdown => break,
        };

        let Ok(local) = stream.local_addr() else { continue };
        let peer = Peer::new(remote.ip(), local.ip());
        let is_busy = permits.available_permits() < limits.connections_max / 2;
        let Some(guard) = counts.try_add(peer.address, peer_limit(peer, is_busy)) else { continue };

        // Nagle's algorithm would delay small responses. If this fails, the connection is only slower.
        let _ = stream.set_nodelay(true);
        let mut stream = TimeoutStream::new(stream);
        stream.set_write_timeout(Some(limits.write_timeout));
        let router = TowerToHyperService::new(router.clone());
        let service = service_fn(move |mut request: hyper::Request<_>| {
            request.extensions_mut().insert(peer);
            router.call(request)
        });
        let connection = graceful.watch(http.serve_connection(TokioIo::new(Box::pin(stream)), service));
        tokio::spawn(async move {
            // Disconnects and malformed requests are routine, and not worth logging.
            let _ = connection.await;
            drop(guard);
            drop(permit);
        });
    }
    drop(listener);
    let _ = timeout(limits.shutdown_timeout, graceful.shutdown()).await;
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

    /// Too large for the kernel's socket buffers, so the server's write blocks if the client stops reading.
    const LARGE_BODY_BYTES: usize = 64 << 20;
    const SHORT: Duration = Duration::from_millis(200);
    const LONG: Duration = Duration::from_secs(60);
    const GENEROUS: Limits =
        Limits { connections_max: 100, header_timeout: LONG, write_timeout: LONG, shutdown_timeout: LONG };

    struct TestServer {
        address: SocketAddr,
        /// The server shuts down when this is used or dropped.
        stop: oneshot::Sender<()>,
        task: tokio::task::JoinHandle<()>,
    }

    async fn start(limits: Limits) -> TestServer {
        start_with_peer_limit(limits, |_, _| usize::MAX).await
    }

    async fn start_with_peer_limit(limits: Limits, peer_limit: fn(Peer, bool) -> usize) -> TestServer {
        let router = Router::new()
            .route("/", get(|| async { "here" }))
            .route("/large", get(|| async { vec![b'x'; LARGE_BODY_BYTES] }));
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let address = listener.local_addr().unwrap();
        let (stop, stopped) = oneshot::channel();
        let task = tokio::spawn(serve(listener, router, limits, peer_limit, async { drop(stopped.await) }));
        TestServer { address, stop, task }
    }

    async fn connect(address: SocketAddr, request: &str) -> TcpStream {
        let mut stream = TcpStream::connect(address).await.unwrap();
        stream.write_all(request.as_bytes()).await.unwrap();
        stream
    }

    /// Reads until the server closes or resets the connection.
    async fn read_until_closed(mut stream: TcpStream) -> Vec<u8> {
        let mut response = Vec::new();
        let _ = timeout(LONG, stream.read_to_end(&mut response)).await.expect("the server closes the connection");
        response
    }

    fn is_ok_response(response: &[u8]) -> bool {
        response.starts_with(b"HTTP/1.1 200 OK\r\n") && response.ends_with(b"here")
    }

    const GET_KEEP_ALIVE: &str = "GET / HTTP/1.1\r\nhost: x\r\n\r\n";
    const GET_AND_CLOSE: &str = "GET / HTTP/1.1\r\nhost: x\r\nconnection: close\r\n\r\n";
    const GET_LARGE: &str = "GET /large HTTP/1.1\r\nhost: x\r\nconnection: close\r\n\r\n";

    #[tokio::test]
    async fn a_client_that_trickles_its_headers_is_disconnected() {
        let TestServer { address, stop: _stop, .. } = start(Limits { header_timeout: SHORT, ..GENEROUS }).await;
        let mut slow = connect(address, "GET / HTTP/1.1\r\nx: ").await;
        let started = Instant::now();
        while slow.write_all(b"x").await.is_ok() {
            assert!(started.elapsed() < LONG, "the endless request never timed out");
            tokio::time::sleep(SHORT / 10).await;
        }
        assert!(is_ok_response(&read_until_closed(connect(address, GET_AND_CLOSE).await).await), "others are served");
    }

    #[tokio::test]
    async fn an_idle_connection_is_closed_so_that_others_can_connect() {
        let TestServer { address, stop: _stop, .. } =
            start(Limits { connections_max: 1, header_timeout: SHORT, ..GENEROUS }).await;
        let idle = connect(address, GET_KEEP_ALIVE).await;
        let waiting = connect(address, GET_AND_CLOSE).await;
        assert!(is_ok_response(&read_until_closed(waiting).await));
        assert!(is_ok_response(&read_until_closed(idle).await));
    }

    #[tokio::test]
    async fn a_client_that_stops_reading_is_disconnected() {
        let TestServer { address, stop: _stop, .. } =
            start(Limits { connections_max: 1, write_timeout: SHORT, ..GENEROUS }).await;
        let stalled = connect(address, GET_LARGE).await;
        // Only one connection is allowed, so this is served only once the stalled client is disconnected.
        assert!(is_ok_response(&read_until_closed(connect(address, GET_AND_CLOSE).await).await));
        assert!(read_until_closed(stalled).await.len() < LARGE_BODY_BYTES);
    }

    #[tokio::test]
    async fn an_address_at_its_limit_is_refused_until_it_closes_a_connection() {
        let TestServer { address, stop: _stop, .. } = start_with_peer_limit(GENEROUS, |_, _| 2).await;
        let _idle = connect(address, "").await;
        let mut second = connect(address, "").await;
        assert_eq!(read_until_closed(connect(address, GET_AND_CLOSE).await).await, b"");
        second.write_all(GET_AND_CLOSE.as_bytes()).await.unwrap();
        assert!(is_ok_response(&read_until_closed(second).await));
        assert!(is_ok_response(&read_until_closed(connect(address, GET_AND_CLOSE).await).await));
    }

    #[tokio::test]
    async fn a_server_is_busy_if_a_new_connection_makes_it_more_than_half_full() {
        let unless_busy = |_, is_busy| if is_busy { 0 } else { usize::MAX };
        let TestServer { address, stop: _stop, .. } =
            start_with_peer_limit(Limits { connections_max: 4, ..GENEROUS }, unless_busy).await;
        let _first = connect(address, "").await;
        assert!(is_ok_response(&read_until_closed(connect(address, GET_AND_CLOSE).await).await));
        let _second = connect(address, "").await;
        assert_eq!(read_until_closed(connect(address, GET_AND_CLOSE).await).await, b"");
    }

    #[tokio::test]
    async fn an_unneeded_request_body_is_not_awaited() {
        let TestServer { address, stop: _stop, .. } = start(GENEROUS).await;
        let request = "POST / HTTP/1.1\r\nhost: x\r\ncontent-length: 99999999999\r\n\r\nonly this";
        let response = read_until_closed(connect(address, request).await).await;
        assert!(response.starts_with(b"HTTP/1.1 405 "), "{}", String::from_utf8_lossy(&response));
    }

    #[tokio::test]
    async fn oversized_headers_are_rejected() {
        let TestServer { address, stop: _stop, .. } = start(GENEROUS).await;
        let request = format!("GET / HTTP/1.1\r\nx: {}", "x".repeat(2 * HEADER_BYTES_MAX));
        let response = read_until_closed(connect(address, &request).await).await;
        assert!(response.starts_with(b"HTTP/1.1 431 "), "{}", String::from_utf8_lossy(&response));
    }

    #[tokio::test]
    async fn shutdown_finishes_responses_in_flight_and_closes_idle_connections() {
        let TestServer { address, stop, task } = start(GENEROUS).await;
        let idle = connect(address, GET_KEEP_ALIVE).await;
        let mut reading = connect(address, GET_LARGE).await;
        let mut first = [0; 4];
        reading.read_exact(&mut first).await.unwrap();
        stop.send(()).unwrap();
        assert!(is_ok_response(&read_until_closed(idle).await));
        assert!(read_until_closed(reading).await.len() > LARGE_BODY_BYTES, "the response in flight is completed");
        timeout(LONG, task).await.expect("the server shuts down").unwrap();
        assert!(TcpStream::connect(address).await.is_err(), "new connections are refused");
    }

    #[tokio::test]
    async fn shutdown_does_not_wait_forever() {
        let TestServer { address, stop, task } = start(Limits { shutdown_timeout: SHORT, ..GENEROUS }).await;
        let mut stalled = connect(address, GET_LARGE).await;
        stalled.read_exact(&mut [0; 4]).await.unwrap();
        stop.send(()).unwrap();
        timeout(LONG, task).await.expect("the server shuts down").unwrap();
    }
}
