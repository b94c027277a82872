//! Helpers for the tests of pictures, here and in `viz`.

/// Writes figures as a page with the site's styles, if `LAYOUT_SHEETS` names a folder.
#[expect(clippy::unwrap_used, reason = "only tests call it")]
pub fn save_sheet(name: &str, figures: &str) {
    let Ok(folder) = std::env::var("LAYOUT_SHEETS") else { return };
    let root = concat!(env!("CARGO_MANIFEST_DIR"), "/../..");
    let fonts = std::fs::read_to_string(format!("{root}/style/fonts.css")).unwrap();
    let page = format!(
        "<!doctype html><meta charset=utf-8><base href=\"{root}/public/\"><link rel=stylesheet href=../style/main.css>\
         <style>{fonts} .plate {{ flex-flow: wrap; gap: 12px }} .stack {{ display: grid; outline: 1px dotted #999 }} \
         .stack > * {{ grid-area: 1 / 1 }}</style><div class=plate>{figures}</div>"
    );
    std::fs::create_dir_all(&folder).unwrap();
    std::fs::write(format!("{folder}/{name}.html"), page).unwrap();
}
