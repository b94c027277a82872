//! Requests for a part of a file, and conditions on them, as RFC 9110 has them (sections 13 and 14).
//!
//! `ServeDir` sends parts, but it knows no `If-Range`, sends them in answer to `HEAD` too, and refuses several ranges and
//! those that it can't read, where the whole file is to be sent. So it is asked for one plain range, or for none.

use std::fmt;

use axum::body::Body;
use axum::extract::Request;
use axum::http::header::{self, HeaderMap, HeaderName, HeaderValue};
use axum::http::{Method, StatusCode};
use axum::middleware::Next;
use axum::response::Response;

/// Answers with the part that is asked for, or with the whole file.
pub(super) async fn answer(mut request: Request, next: Next) -> Response {
    let headers = request.headers_mut();
    for list in [header::IF_MATCH, header::IF_NONE_MATCH] {
        join(headers, &list);
    }
    join(headers, &header::RANGE);
    let (range, unless_changed) = (headers.remove(header::RANGE), headers.remove(header::IF_RANGE));
    // For other methods it has no meaning.
    let range = range.filter(|_| request.method() == Method::GET);
    let Some(part) = range.as_ref().and_then(|range| Part::read(range.to_str().ok()?)) else {
        return next.run(request).await;
    };
    let (whole, _) = request.into_parts();
    let ask = async |part: Part| {
        let mut request = Request::from_parts(whole.clone(), Body::empty());
        request.headers_mut().insert(header::RANGE, part.into());
        next.clone().run(request).await
    };
    let mut response = ask(part).await;
    if response.status() == StatusCode::RANGE_NOT_SATISFIABLE && matches!(part, Part::Last(1..)) {
        // The file is shorter than that: all of it is meant.
        response = ask(Part::From(0)).await;
    }
    let is_about_part = [StatusCode::PARTIAL_CONTENT, StatusCode::RANGE_NOT_SATISFIABLE].contains(&response.status());
    // The other conditions come first. If they are not met, or there is no such file, that is the answer.
    if !is_about_part || (!is_empty(&response) && unless_changed.is_none_or(|of| is_still(&of, response.headers()))) {
        return response;
    }
    next.run(Request::from_parts(whole, Body::empty())).await
}

/// The bytes of a file that are asked for, both ends included.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Part {
    From(u64),
    Between(u64, u64),
    Last(u64),
}

impl Part {
    /// `None` for what is to be ignored: other units, what makes no sense, and several parts, of which the course's
    /// files have no use.
    fn read(range: &str) -> Option<Self> {
        let (unit, parts) = range.split_once('=')?;
        let mut parts = parts.split(',').map(|part| part.trim_matches([' ', '\t'])).filter(|part| !part.is_empty());
        let (Some(part), None) = (parts.next(), parts.next()) else { return None };
        let (first, last) = part.split_once('-').filter(|_| unit.eq_ignore_ascii_case("bytes"))?;
        match (first, last) {
            ("", last) => Some(Self::Last(number(last)?)),
            (first, "") => Some(Self::From(number(first)?)),
            (first, last) => {
                let (first, last) = (number(first)?, number(last)?);
                (first <= last).then_some(Self::Between(first, last))
            }
        }
    }
}

/// A number of any length. What is larger than all files may as well be the largest.
fn number(digits: &str) -> Option<u64> {
    let is_number = !digits.is_empty() && digits.bytes().all(|b| b.is_ascii_digit());
    is_number.then(|| digits.parse().unwrap_or(u64::MAX))
}

impl fmt::Display for Part {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::From(first) => write!(f, "bytes={first}-"),
            Self::Between(first, last) => write!(f, "bytes={first}-{last}"),
            Self::Last(count) => write!(f, "bytes=-{count}"),
        }
    }
}

impl From<Part> for HeaderValue {
    fn from(part: Part) -> Self {
        Self::try_from(part.to_string()).expect("digits can stand in a header")
    }
}

/// Makes one line of a list that came in several, since `ServeDir` reads the first line alone.
fn join(headers: &mut HeaderMap, name: &HeaderName) {
    let lines: Vec<_> = headers.get_all(name).iter().map(HeaderValue::as_bytes).collect();
    if lines.len() > 1
        && let Ok(line) = HeaderValue::from_bytes(&lines.join(&b", "[..]))
    {
        headers.insert(name, line);
    }
}

/// Whether a reader who has a part of what is named so has a part of this. Weak tags name nothing exactly enough.
fn is_still(named: &HeaderValue, headers: &HeaderMap) -> bool {
    let names = [header::ETAG, header::LAST_MODIFIED];
    !named.as_bytes().starts_with(b"W/") && names.iter().any(|name| headers.get(name) == Some(named))
}

/// An empty file has no parts, but `ServeDir` sends one.
fn is_empty(response: &Response) -> bool {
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
    use crate::serve::site;

    const TEXT: &str = "0123456789";

    /// A server of a file of ten bytes and an empty one, both last changed an hour ago.
    struct Site {
        _folder: tempfile::TempDir,
        router: Router,
        runtime: tokio::runtime::Runtime,
    }

    impl Site {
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

        fn ask(&self, method: Method, path: &str, headers: &[(&str, &str)]) -> (u16, HeaderMap, String) {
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
            self.ask(Method::GET, "/a.txt", &[]).1[name].to_str().unwrap().to_owned()
        }

        /// The status, the part's place in the file, and the body.
        fn get(&self, path: &str, headers: &[(&str, &str)]) -> (u16, String, String) {
            let (status, said, body) = self.ask(Method::GET, path, headers);
            let place = said.get(header::CONTENT_RANGE).map_or("", |place| place.to_str().unwrap());
            (status, place.to_owned(), body)
        }
    }

    fn set_modified(path: &Path, time: SystemTime) {
        fs::File::options().write(true).open(path).unwrap().set_modified(time).unwrap();
    }

    fn expected(status: u16, place: &str, body: &str) -> (u16, String, String) {
        (status, place.into(), body.into())
    }

    #[test]
    fn a_part_is_sent_as_it_is_asked_for() {
        let site = Site::new();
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
        for (range, place, body) in cases {
            assert_eq!(site.get("/a.txt", &[("range", range)]), expected(206, place, body), "{range}");
        }
    }

    #[test]
    fn a_part_past_the_end_is_refused_with_the_length() {
        let site = Site::new();
        for range in ["bytes=10-", "bytes=99-100", "bytes=99999999999999999999999-", "bytes=-0"] {
            assert_eq!(site.get("/a.txt", &[("range", range)]), expected(416, "bytes */10", ""), "{range}");
        }
    }

    #[test]
    fn a_range_that_is_not_understood_or_not_a_single_one_gets_the_whole_file() {
        let site = Site::new();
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
    fn a_part_is_sent_only_if_the_file_is_the_one_that_the_reader_has_begun() {
        let site = Site::new();
        let (tag, date) = (site.validator(header::ETAG), site.validator(header::LAST_MODIFIED));
        for same in [&tag, &date] {
            let part = site.get("/a.txt", &[("range", "bytes=2-4"), ("if-range", same)]);
            assert_eq!(part, expected(206, "bytes 2-4/10", "234"), "{same}");
            let past = site.get("/a.txt", &[("range", "bytes=10-"), ("if-range", same)]);
            assert_eq!(past, expected(416, "bytes */10", ""), "{same}");
        }
        let others = ["\"other\"", &format!("W/{tag}"), "Thu, 01 Jan 1970 00:00:00 GMT", "nonsense", ""];
        for (other, range) in others.iter().flat_map(|other| ["bytes=2-4", "bytes=10-"].map(|range| (other, range))) {
            let whole = site.get("/a.txt", &[("range", range), ("if-range", other)]);
            assert_eq!(whole, expected(200, "", TEXT), "{other} {range}");
        }
        assert_eq!(site.get("/a.txt", &[("if-range", "\"other\"")]), expected(200, "", TEXT));
    }

    #[test]
    fn only_get_has_parts() {
        let site = Site::new();
        for range in ["bytes=2-4", "bytes=10-"] {
            let (status, headers, _) = site.ask(Method::HEAD, "/a.txt", &[("range", range), ("if-range", "\"x\"")]);
            assert_eq!((status, &headers[header::CONTENT_LENGTH]), (200, &HeaderValue::from_static("10")), "{range}");
            assert!(!headers.contains_key(header::CONTENT_RANGE), "{range}");
        }
    }

    #[test]
    fn other_conditions_come_before_the_part() {
        let site = Site::new();
        let (tag, date) = (site.validator(header::ETAG), site.validator(header::LAST_MODIFIED));
        let (weak, past) = (format!("W/{tag}"), "Thu, 01 Jan 1970 00:00:00 GMT");
        let cases: [(u16, &[(&str, &str)]); 11] = [
            (304, &[("if-none-match", &tag)]),
            (304, &[("if-none-match", &weak)]),
            (304, &[("if-none-match", "\"x\""), ("if-none-match", &tag)]),
            (304, &[("if-modified-since", &date)]),
            (206, &[("if-none-match", "\"x\""), ("if-modified-since", &date)]),
            (412, &[("if-match", "\"x\"")]),
            (412, &[("if-match", &weak)]),
            (206, &[("if-match", "\"x\""), ("if-match", &tag)]),
            (412, &[("if-unmodified-since", past)]),
            (206, &[("if-match", &tag), ("if-unmodified-since", past)]),
            (412, &[("if-match", "\"x\""), ("if-none-match", &tag)]),
        ];
        for (status, conditions) in cases {
            for same in ["\"other\"", &tag] {
                let range = [("range", "bytes=2-4"), ("if-range", same)];
                let (answered, ..) = site.ask(Method::GET, "/a.txt", &[conditions, &range].concat());
                let status = if status == 206 && same != tag { 200 } else { status };
                assert_eq!(answered, status, "{conditions:?} {same}");
            }
        }
        assert_eq!(site.get("/gone.txt", &[("range", "bytes=2-4"), ("if-match", "\"x\"")]).0, 404);
    }
}
