//! A page for each lab, for others to frame.

use super::bundle::Bundle;

/// Its scripts and styles.
pub(super) const BUNDLE: Bundle = Bundle { stem: "embed", scripts: &[], styles: &[] };

/// Every such page as (file within the site, HTML).
pub(super) fn all(
    _: &lesson::Course,
    _: &super::shell::Shell,
    _: &super::address::SiteUrl,
) -> Result<Vec<(String, String)>, super::Problem> {
    Ok(Vec::new())
}
