//! Builds and parses share links: a page's URL with a fragment such as `#lab=two-leaders&run=AgEF…&ms=1674`.
//!
//! The run's code already contains the time. `ms` repeats it for people to read, and comes last so that any punctuation
//! that a chat app appends to the URL doesn't end up in the code.

use registry::Scenario;
use sim::Time;

use crate::encoding::encode_run;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ShareLink {
    pub lab_id: String,
    /// The input for [`crate::decode_run`]; empty if the link only points to the lab.
    pub run_code: String,
}

/// Returns a link that opens `scenario` at `time`. Any fragment in `page_url` is replaced.
pub fn build(page_url: &str, lab_id: &str, scenario: &Scenario, time: Time) -> String {
    let page_url = page_url.split('#').next().unwrap_or_default();
    let ms = (time.0 / 1_000).to_string();
    [page_url, "#lab=", lab_id, "&run=", &encode_run(scenario, time), "&ms=", &ms].concat()
}

/// Returns the fragment, without `#`, that points to a time in the lesson's unmodified run.
pub fn fragment_for_time(lab_id: &str, time: Time) -> String {
    ["lab=", lab_id, "&ms=", &(time.0 / 1_000).to_string()].concat()
}

/// Returns `None` unless the URL's fragment names a lab.
pub fn parse(url: &str) -> Option<ShareLink> {
    let (_, fragment) = url.split_once('#')?;
    // Some apps percent-encode the equals signs.
    let fragment = fragment.replace("%3D", "=").replace("%3d", "=");
    let lab_id = value_after(&fragment, "lab=");
    if lab_id.is_empty() {
        return None;
    }
    Some(ShareLink { lab_id: lab_id.to_owned(), run_code: value_after(&fragment, "run=").to_owned() })
}

/// Returns the text after `prefix`, up to the first character that can't occur in an id or a code.
fn value_after<'a>(fragment: &'a str, prefix: &str) -> &'a str {
    let Some((_, rest)) = fragment.split_once(prefix) else { return "" };
    let end = rest.bytes().position(|byte| !(byte.is_ascii_alphanumeric() || byte == b'-' || byte == b'_'));
    &rest[..end.unwrap_or(rest.len())]
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;
    use registry::random;

    use super::*;
    use crate::decode_run;

    const PAGE: &str = "https://example.org/course/agreement/electing-a-leader/?from=chat";

    #[test]
    fn a_link_leads_to_its_run() {
        let scenario = random::scenario("raft", 3);
        let link = build(&[PAGE, "#old"].concat(), "two-leaders", &scenario, Time(1_674_300));
        assert!(link.starts_with(&[PAGE, "#lab=two-leaders&run="].concat()), "{link}");
        assert!(link.ends_with("&ms=1674"), "{link}");
        let parsed = parse(&link).unwrap();
        assert_eq!(parsed.lab_id, "two-leaders");
        assert_eq!(decode_run(&parsed.run_code), Ok((scenario, Time(1_674_300))));
    }

    #[test]
    fn a_link_survives_being_mangled_by_chat_apps() {
        let link = build(PAGE, "two-leaders", &random::scenario("raft", 3), Time(1_674_300));
        let expected = parse(&link);
        for suffix in [".", ",", ")", ">", "_", "-", "**", "'s", " and so on", "&utm_source=x", "%20", "#:~:text=cut"] {
            assert_eq!(parse(&[&link, suffix].concat()), expected, "{suffix}");
        }
        assert_eq!(parse(&link.replace('&', "&amp;")), expected);
        assert_eq!(parse(&link.replace('=', "%3D")), expected);
        assert_eq!(parse(&link.replace('&', "%26")), expected);
    }

    #[test]
    fn a_link_needs_a_lab_but_no_run() {
        for url in [PAGE, "", "#", "#conclusion", "#lab=", "https://example.org/lab=a"] {
            assert_eq!(parse(url), None, "{url}");
        }
        let lab_only = parse("#lab=first-election").unwrap();
        assert_eq!((&*lab_only.lab_id, &*lab_only.run_code), ("first-election", ""));
    }

    #[test]
    fn a_link_to_a_time_has_no_run_code() {
        let link = [PAGE, "#", &fragment_for_time("two-leaders", Time(1_674_000))].concat();
        assert!(link.ends_with("#lab=two-leaders&ms=1674"), "{link}");
        assert_eq!(parse(&link), Some(ShareLink { lab_id: "two-leaders".to_owned(), run_code: String::new() }));
    }

    proptest! {
        #[test]
        fn parsing_never_panics(url in ".{0,200}", fragment in "(lab=)?.{0,40}(run=)?.{0,40}") {
            let _ = parse(&url);
            let _ = parse(&["#", &fragment].concat()).map(|parsed| decode_run(&parsed.run_code));
        }
    }
}
