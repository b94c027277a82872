//! Middleware that adds security and caching headers to every response, and corrects a few that `ServeDir` sets.

use std::time::SystemTime;

use axum::extract::{Request, State};
use axum::http::StatusCode;
use axum::http::header::{self, HeaderMap, HeaderName, HeaderValue};
use axum::middleware::Next;
use axum::response::Response;
use httpdate::HttpDate;
use site_generator::headers as site_headers;

use super::paths;
use crate::server::base_path::BasePath;

pub(super) async fn add_to_response(State(base): State<BasePath>, request: Request, next: Next) -> Response {
    let is_embeddable = paths::is_embeddable(request.uri().path(), &base);
    let has_content_hash = site_headers::has_content_hash(request.uri().path());
    let mut response = next.run(request).await;

    let status = response.status();
    let headers = response.headers_mut();
    add_security_headers(headers, is_embeddable);
    add_cache_headers(headers, status, has_content_hash);
    add_charset(headers);
    keep_redirect_on_this_host(headers);
    clamp_last_modified(headers);
    response
}

fn add_security_headers(headers: &mut HeaderMap, is_embeddable: bool) {
    set(headers, header::CONTENT_SECURITY_POLICY, &site_headers::content_security_policy(is_embeddable));
    for (name, value) in site_headers::COMMON {
        set(headers, HeaderName::from_static(name), value);
    }
}

fn add_cache_headers(headers: &mut HeaderMap, status: StatusCode, has_content_hash: bool) {
    let is_not_modified = status == StatusCode::NOT_MODIFIED;
    if is_not_modified {
        // Caches update their stored headers from a 304, so it must match the full response.
        set(headers, header::VARY, "accept-encoding");
    }
    let is_immutable = has_content_hash && (status.is_success() || is_not_modified);
    let cache_control = site_headers::cache_control(is_immutable);
    headers.entry(header::CACHE_CONTROL).or_insert(HeaderValue::from_static(cache_control));
}

fn add_charset(headers: &mut HeaderMap) {
    let Some(content_type) = get(headers, header::CONTENT_TYPE) else { return };
    if content_type.starts_with("text/") && !content_type.contains("charset") {
        let with_charset = format!("{content_type}; charset=utf-8");
        set(headers, header::CONTENT_TYPE, &with_charset);
    }
}

/// Prevents an open redirect: `ServeDir` repeats the request's path, and browsers read `//name/` as another host.
fn keep_redirect_on_this_host(headers: &mut HeaderMap) {
    let Some(location) = get(headers, header::LOCATION) else { return };
    let path = format!("/{}", location.trim_start_matches(['/', '\\']));
    set(headers, header::LOCATION, &path);
}

/// Replaces a date in the future, which a file can get from a zip that was made in another time zone.
fn clamp_last_modified(headers: &mut HeaderMap) {
    let modified = get(headers, header::LAST_MODIFIED).and_then(|date| date.parse::<HttpDate>().ok());
    let now = HttpDate::from(SystemTime::now());
    if modified.is_some_and(|modified| modified > now) {
        set(headers, header::LAST_MODIFIED, &now.to_string());
    }
}

fn get(headers: &HeaderMap, name: HeaderName) -> Option<&str> {
    headers.get(name)?.to_str().ok()
}

fn set(headers: &mut HeaderMap, name: HeaderName, value: &str) {
    let value = HeaderValue::from_str(value).expect("values are built from constants, dates and valid headers");
    headers.insert(name, value);
}
