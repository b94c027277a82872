//! Middleware for range requests and their preconditions (RFC 9110, sections 13 and 14).
//!
//! `ServeDir` supports ranges, but it ignores `If-Range`, applies ranges to HEAD requests, and rejects multiple or
//! malformed ranges instead of sending the whole file. So it is only ever passed a single valid range, or none.

use axum::body::Body;
use axum::extract::Request;
use axum::http::header::{self, HeaderMap, HeaderName, HeaderValue};
use axum::http::{Method, StatusCode};
use axum::middleware::Next;
use axum::response::Response;

/// Responds with the requested range, or with the whole file if the range must be ignored.
pub(super) async fn handle(mut request: Request, next: Next) -> Response {
    let headers = request.headers_mut();
    for name in [header::IF_MATCH, header::IF_NONE_MATCH, header::RANGE] {
        merge_repeated_header(headers, &name);
    }
    let if_range = headers.remove(header::IF_RANGE);
    let range = headers.remove(header::RANGE).and_then(|value| ByteRange::parse(value.to_str().ok()?));
    let range = match range {
        Some(range) if request.method() == Method::GET => range,
        _ => return next.run(request).await,
    };

    let (head, _) = request.into_parts();
    let fetch_range = async |range: ByteRange| {
        let mut request = Request::from_parts(head.clone(), Body::empty());
        request.headers_mut().insert(header::RANGE, range.to_header());
        next.clone().run(request).await
    };
    let mut response = fetch_range(range).await;
    if response.status() == StatusCode::RANGE_NOT_SATISFIABLE && matches!(range, ByteRange::Suffix(1..)) {
        // A suffix that is longer than the file selects all of it.
        response = fetch_range(ByteRange::From(0)).await;
    }

    // A missing file or a failed precondition takes precedence over the range.
    if !matches!(response.status(), StatusCode::PARTIAL_CONTENT | StatusCode::RANGE_NOT_SATISFIABLE) {
        return response;
    }
    let has_file_changed = if_range.is_some_and(|validator| !matches_validator(&validator, response.headers()));
    if has_file_changed || is_range_of_empty_file(&response) {
        return next.run(Request::from_parts(head, Body::empty())).await;
    }
    response
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum ByteRange {
    /// `bytes=7-`
    From(u64),
    /// `bytes=2-4`, which includes both ends.
    Between(u64, u64),
    /// `bytes=-3`: the last three bytes.
    Suffix(u64),
}

impl ByteRange {
    /// Returns `None` for a header to ignore: other units, bad syntax, or multiple ranges, which the course never
    /// needs.
    fn parse(header: &str) -> Option<Self> {
        let (unit, list) = header.split_once('=')?;
        let mut ranges = list.split(',').map(|range| range.trim_matches([' ', '\t'])).filter(|range| !range.is_empty());
        let range = ranges.next()?;
        if ranges.next().is_some() || !unit.eq_ignore_ascii_case("bytes") {
            return None;
        }
        match range.split_once('-')? {
            ("", length) => Some(Self::Suffix(parse_saturating(length)?)),
            (first, "") => Some(Self::From(parse_saturating(first)?)),
            (first, last) => {
                let first = parse_saturating(first)?;
                let last = parse_saturating(last)?;
                (first <= last).then_some(Self::Between(first, last))
            }
        }
    }

    fn to_header(self) -> HeaderValue {
        let text = match self {
            Self::From(first) => format!("bytes={first}-"),
            Self::Between(first, last) => format!("bytes={first}-{last}"),
            Self::Suffix(length) => format!("bytes=-{length}"),
        };
        HeaderValue::try_from(text).expect("a range is printable ASCII")
    }
}

/// Parses any number of digits. A number that overflows is past the end of every file, just as `u64::MAX` is.
fn parse_saturating(digits: &str) -> Option<u64> {
    let is_number = !digits.is_empty() && digits.bytes().all(|byte| byte.is_ascii_digit());
    is_number.then(|| digits.parse().unwrap_or(u64::MAX))
}

/// Joins a header's lines with commas, because `ServeDir` reads only the first.
fn merge_repeated_header(headers: &mut HeaderMap, name: &HeaderName) {
    let lines: Vec<_> = headers.get_all(name).iter().map(HeaderValue::as_bytes).collect();
    if lines.len() > 1
        && let Ok(merged) = HeaderValue::from_bytes(&lines.join(b", ".as_slice()))
    {
        headers.insert(name, merged);
    }
}

/// Returns whether an `If-Range` value equals the file's ETag or date. A weak ETag never matches.
fn matches_validator(validator: &HeaderValue, headers: &HeaderMap) -> bool {
    let is_weak = validator.as_bytes().starts_with(b"W/");
    !is_weak && [header::ETAG, header::LAST_MODIFIED].iter().any(|name| headers.get(name) == Some(validator))
}

/// Detects the 206 that `ServeDir` sends for an empty file, which has no valid ranges.
fn is_range_of_empty_file(response: &Response) -> bool {
    let length = response.headers().get(header::CONTENT_LENGTH);
    response.status() == StatusCode::PARTIAL_CONTENT && length.is_some_and(|length| length == "0")
}

#[cfg(test)]
mod tests {
    use std::fs;
    use std::path::Path;
    use std::time::{Duration, SystemTime};

    use axum::Router;
    use axum::body::to_bytes;
    use tower::ServiceExt as _;
    use tower_http::services::fs::TokioBackend;

    use super::*;
    use crate::server::site;

    const TEXT: &str = "0123456789";

    /// Serves a ten-byte file and an empty file, both modified an hour ago.
    struct TestSite {
        _folder: tempfile::TempDir,
        router: Router,
        runtime: tokio::runtime::Runtime,
    }

    impl TestSite {
        fn new() -> Self {
            let folder = tempfile::tempdir().unwrap();
            for (name, text) in [("a.txt", TEXT), ("empty.txt", "")] {
                let path = folder.path().join(name);
                fs::write(&path, text).unwrap();
                set_modified(&path, SystemTime::now() - Duration::from_secs(3600));
            }
            let router = site::router(folder.path(), TokioBackend, &"/".parse().unwrap(), Router::new());
            let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap();
            Self { _folder: folder, router, runtime }
        }

        fn request(&self, method: Method, path: &str, headers: &[(&str, &str)]) -> (u16, HeaderMap, String) {
            let request = Request::builder().method(method).uri(path);
            let request = headers.iter().fold(request, |request, (name, value)| request.header(*name, *value));
            self.runtime.block_on(async {
                let response = self.router.clone().oneshot(request.body(Body::empty()).unwrap()).await.unwrap();
                let (parts, body) = response.into_parts();
                let body = String::from_utf8(to_bytes(body, 1 << 20).await.unwrap().to_vec()).unwrap();
                (parts.status.as_u16(), parts.headers, body)
            })
        }

        fn validator(&self, name: HeaderName) -> String {
            self.request(Method::GET, "/a.txt", &[]).1[name].to_str().unwrap().to_owned()
        }

        /// Returns the status, the `Content-Range` and the body.
        fn get(&self, path: &str, headers: &[(&str, &str)]) -> (u16, String, String) {
            let (status, response_headers, body) = self.request(Method::GET, path, headers);
            let content_range =
                response_headers.get(header::CONTENT_RANGE).map_or("", |content_range| content_range.to_str().unwrap());
            (status, content_range.to_owned(), body)
        }
    }

    fn set_modified(path: &Path, time: SystemTime) {
        fs::File::options().write(true).open(path).unwrap().set_modified(time).unwrap();
    }

    fn expected(status: u16, content_range: &str, body: &str) -> (u16, String, String) {
        (status, content_range.into(), body.into())
    }

    #[test]
    fn a_valid_range_is_served() {
        let site = TestSite::new();
        let cases = [
            ("bytes=2-4", "bytes 2-4/10", "234"),
            ("bytes=02-04", "bytes 2-4/10", "234"),
            ("BYTES=2-4", "bytes 2-4/10", "234"),
            ("bytes=7-", "bytes 7-9/10", "789"),
            ("bytes=7-99", "bytes 7-9/10", "789"),
            ("bytes=7-99999999999999999999999", "bytes 7-9/10", "789"),
            ("bytes=-3", "bytes 7-9/10", "789"),
            ("bytes=-10", "bytes 0-9/10", TEXT),
            ("bytes=-11", "bytes 0-9/10", TEXT),
            ("bytes=, 2-4 ,", "bytes 2-4/10", "234"),
        ];
        for (range, content_range, body) in cases {
            assert_eq!(site.get("/a.txt", &[("range", range)]), expected(206, content_range, body), "{range}");
        }
    }

    #[test]
    fn a_range_past_the_end_gets_416_with_the_length() {
        let site = TestSite::new();
        for range in ["bytes=10-", "bytes=99-100", "bytes=99999999999999999999999-", "bytes=-0"] {
            assert_eq!(site.get("/a.txt", &[("range", range)]), expected(416, "bytes */10", ""), "{range}");
        }
    }

    #[test]
    fn an_invalid_or_multiple_range_gets_the_whole_file() {
        let site = TestSite::new();
        let cases = ["lines=1-2", "bytes=4-2", "bytes=a-b", "bytes=-", "bytes=", "bytes", "2-4", "bytes=1-2,4-5"];
        for range in cases {
            assert_eq!(site.get("/a.txt", &[("range", range)]), expected(200, "", TEXT), "{range}");
        }
        let twice = [("range", "bytes=1-2"), ("range", "bytes=4-5")];
        assert_eq!(site.get("/a.txt", &twice), expected(200, "", TEXT));
        for range in ["bytes=0-", "bytes=-5"] {
            assert_eq!(site.get("/empty.txt", &[("range", range)]), expected(200, "", ""), "{range}");
        }
    }

    #[test]
    fn if_range_serves_the_range_only_for_an_unchanged_file() {
        let site = TestSite::new();
        let etag = site.validator(header::ETAG);
        let date = site.validator(header::LAST_MODIFIED);
        for validator in [&etag, &date] {
            let partial = site.get("/a.txt", &[("range", "bytes=2-4"), ("if-range", validator)]);
            assert_eq!(partial, expected(206, "bytes 2-4/10", "234"), "{validator}");
            let past = site.get("/a.txt", &[("range", "bytes=10-"), ("if-range", validator)]);
            assert_eq!(past, expected(416, "bytes */10", ""), "{validator}");
        }
        let stale_validators = ["\"other\"", &format!("W/{etag}"), "Thu, 01 Jan 1970 00:00:00 GMT", "nonsense", ""];
        for stale in stale_validators {
            for range in ["bytes=2-4", "bytes=10-"] {
                let response = site.get("/a.txt", &[("range", range), ("if-range", stale)]);
                assert_eq!(response, expected(200, "", TEXT), "{stale} {range}");
            }
        }
        assert_eq!(site.get("/a.txt", &[("if-range", "\"other\"")]), expected(200, "", TEXT));
    }

    #[test]
    fn head_ignores_ranges() {
        let site = TestSite::new();
        for range in ["bytes=2-4", "bytes=10-"] {
            let (status, headers, _) = site.request(Method::HEAD, "/a.txt", &[("range", range), ("if-range", "\"x\"")]);
            assert_eq!((status, &headers[header::CONTENT_LENGTH]), (200, &HeaderValue::from_static("10")), "{range}");
            assert!(!headers.contains_key(header::CONTENT_RANGE), "{range}");
        }
    }

    #[test]
    fn preconditions_take_precedence_over_the_range() {
        let site = TestSite::new();
        let etag = site.validator(header::ETAG);
        let date = site.validator(header::LAST_MODIFIED);
        let weak = format!("W/{etag}");
        let past = "Thu, 01 Jan 1970 00:00:00 GMT";
        let cases: [(u16, &[(&str, &str)]); 11] = [
            (304, &[("if-none-match", &etag)]),
            (304, &[("if-none-match", &weak)]),
            (304, &[("if-none-match", "\"x\""), ("if-none-match", &etag)]),
            (304, &[("if-modified-since", &date)]),
            (206, &[("if-none-match", "\"x\""), ("if-modified-since", &date)]),
            (412, &[("if-match", "\"x\"")]),
            (412, &[("if-match", &weak)]),
            (206, &[("if-match", "\"x\""), ("if-match", &etag)]),
            (412, &[("if-unmodified-since", past)]),
            (206, &[("if-match", &etag), ("if-unmodified-since", past)]),
            (412, &[("if-match", "\"x\""), ("if-none-match", &etag)]),
        ];
        for (status, conditions) in cases {
            for validator in ["\"other\"", &etag] {
                let range = [("range", "bytes=2-4"), ("if-range", validator)];
                let (actual_status, ..) = site.request(Method::GET, "/a.txt", &[conditions, &range].concat());
                let status = if status == 206 && validator != etag { 200 } else { status };
                assert_eq!(actual_status, status, "{conditions:?} {validator}");
            }
        }
        assert_eq!(site.get("/gone.txt", &[("range", "bytes=2-4"), ("if-match", "\"x\"")]).0, 404);
    }
}
