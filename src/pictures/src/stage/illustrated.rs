//! The layers of a picture that is an illustration: its markup, and a button over each of its processes.

use maud::Html;
use model::view::{ClientView, NodeView};

use super::{Layer, Layers, Picture};
use crate::canvas::Canvas;
use crate::canvas::fingerprint::{fingerprint, hash_point, hash_text};
use crate::motion::CueSink;
use crate::node;

pub(super) static LAYERS: Layers = [
    Layer::empty("rows"),
    Layer::LINKS,
    Layer::empty("cuts"),
    Layer::empty("streams"),
    Layer { name: "strips", keyed_items: illustration_keys, draw: draw_illustration },
    Layer { name: "clients", keyed_items: client_keys, draw: draw_client_button },
    Layer { name: "nodes", keyed_items: server_keys, draw: draw_server_button },
    Layer::LOSSES,
    Layer::empty("counts"),
];

pub(super) fn cue_sprites(pic: &Picture, sink: CueSink<'_>) {
    for (cue, sprite) in &pic.sprites {
        sink(*cue, &|| sprite.clone());
    }
}

fn illustration_keys(pic: &Picture) -> Vec<(u32, u64)> {
    pic.illustration.iter().map(|(markup, _)| (0, hash_text(markup))).collect()
}

fn draw_illustration(pic: &Picture, _nth: usize, _canvas: &mut Canvas) -> Html {
    pic.illustration.as_ref().map_or_default(|(markup, _)| Html::from_already_escaped(markup.clone()))
}

fn server_keys(pic: &Picture) -> Vec<(u32, u64)> {
    let moves = pic.layout.arrangement.as_ref().map_or(0, |arrangement| arrangement.moves.len() as u64);
    let of = |server: &NodeView| {
        let size = pic.process_area(server.id).map_or(0, |area| hash_point(area.half_size));
        (server.id.0.into(), node::fingerprint_of(server, &pic.layout, pic.node_flags(server.id)) ^ size ^ moves)
    };
    pic.visible_servers().map(of).collect()
}

fn draw_server_button(pic: &Picture, nth: usize, _canvas: &mut Canvas) -> Html {
    let draw = |server: &NodeView| {
        let (area, (_, overlay)) = (pic.process_area(server.id)?, pic.illustration.as_ref()?);
        Some((overlay.server)(
            server,
            &pic.layout,
            area,
            pic.snapshot.view.epoch_word,
            pic.node_flags(server.id),
            pic.voice(),
        ))
    };
    pic.visible_servers().nth(nth).and_then(draw).unwrap_or_default()
}

fn client_keys(pic: &Picture) -> Vec<(u32, u64)> {
    let of = |client: &ClientView| {
        let area = pic.process_area(client.id).unwrap_or_default();
        let waits = pic.pending_op_fingerprint(client);
        let is_selected = u64::from(pic.selected == Some(client.id));
        let parts = [hash_point(area.at), hash_point(area.half_size), hash_text(&client.name), waits, is_selected];
        (client.id.0.into(), fingerprint(&parts))
    };
    pic.visible_clients().map(of).collect()
}

fn draw_client_button(pic: &Picture, nth: usize, _canvas: &mut Canvas) -> Html {
    let draw = |client: &ClientView| {
        let (area, (_, overlay)) = (pic.process_area(client.id)?, pic.illustration.as_ref()?);
        Some((overlay.client)(client, area, pic.selected == Some(client.id), pic.voice()))
    };
    pic.visible_clients().nth(nth).and_then(draw).unwrap_or_default()
}
