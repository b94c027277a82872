//! Takes text out of the page: to the clipboard, or to a file.

use core::time::Duration;

use leptos::prelude::{document, set_timeout, window};
use viz::dom::page::{field_value, focus};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{Blob, BlobPropertyBag, Element, HtmlDocument, HtmlElement, HtmlInputElement, Url};

/// Copies a text, and returns whether it could. It starts at once, because Safari allows it only during the click.
///
/// Plain HTTP has no clipboard API, so the text is then selected in `field` and copied from there.
pub(super) fn copy_to_clipboard(text: String, field: Option<Element>) -> impl Future<Output = bool> {
    let clipboard = window().navigator().clipboard();
    let writing = (!clipboard.is_undefined()).then(|| JsFuture::from(clipboard.write_text(&text)));
    async move {
        if let Some(writing) = writing
            && writing.await.is_ok()
        {
            return true;
        }
        let Some(field) = field.map(JsCast::unchecked_into::<HtmlInputElement>) else { return false };
        let (shown, button) = (field_value(&field), document().active_element());
        let show = |text: &str| {
            if field_value(&field) != text {
                field.set_value(text);
            }
        };
        show(&text);
        focus(&field);
        field.select();
        let is_copied = document().unchecked_into::<HtmlDocument>().exec_command("copy") == Ok(true);
        if is_copied {
            show(&shown);
            if let Some(button) = button {
                focus(&button);
            }
        }
        is_copied
    }
}

/// Downloads a text as a file, and returns a sentence that says so.
pub(super) fn download(name: &str, media_type: &str, text: &str) -> String {
    let start = || -> Result<(), JsValue> {
        let options = BlobPropertyBag::new();
        options.set_type(media_type);
        let address = Url::create_object_url_with_blob(&Blob::new_with_str_sequence_and_options(
            &js_sys::Array::of1(&text.into()),
            &options,
        )?)?;
        let link: HtmlElement = document().create_element("a")?.unchecked_into();
        link.set_attribute("href", &address)?;
        link.set_attribute("download", name)?;
        link.click();
        set_timeout(move || _ = Url::revoke_object_url(&address), Duration::from_secs(10));
        Ok(())
    };
    start()
        .map_or_else(|_| "This browser does not let the page save a file.".to_owned(), |()| format!("Saved as {name}."))
}
