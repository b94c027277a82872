//! A topic: each partition as a row of records, with the parcels that were shipped for them below, and the consumers
//! that read them at the right.

use maud::html;
use model::view::scene::{ConsumerView, PartitionView, RecordView, TopicView};
use sim::ProcessId;

use super::scene_canvas::SceneCanvas;
use crate::canvas::{Point, line_path, point};
use crate::dom::number::Coord;

const HEADER_HEIGHT: f32 = 32.0;
/// The room between the broker's outline and the partitions' names.
const BROKER_PADDING: f32 = 6.0;
/// The narrowest and the widest that a record is drawn.
const RECORD_WIDTH_RANGE: (f32, f32) = (9.0, 26.0);
/// The least height of a row that has room for an arrow above its offset.
const REREAD_ROW_HEIGHT_MIN: f32 = 110.0;
const PARCEL_PATH: &str = "M0-7 6.5-4V4L0 7-6.5 4V-4ZM-6.5-4 0-1 6.5-4M0-1V7";
const OFFSET_POINTER_PATH: &str = "M-5-8H5L0-1Z";

/// The place of one partition's row.
#[derive(Clone, Copy)]
struct Row {
    left: f32,
    right: f32,
    /// The top of the cells.
    top: f32,
    cell_height: f32,
    /// The bottom of the room for parcels.
    bottom: f32,
    /// The width of a record.
    pitch: f32,
    /// The offset of the first record that is shown.
    first: u32,
}

impl Row {
    fn record_x(self, offset: u32) -> f32 {
        (self.left + self.pitch * offset.saturating_sub(self.first) as f32).min(self.right)
    }

    fn middle_y(self) -> f32 {
        self.top + self.cell_height / 2.0
    }

    fn visible_records(self, partition: &PartitionView) -> impl Iterator<Item = (u32, &RecordView)> {
        let capacity = ((self.right - self.left) / self.pitch + 0.01) as usize;
        (0..).zip(&partition.records).skip(self.first as usize).take(capacity)
    }

    fn parcel_size(self) -> f32 {
        (self.pitch - 1.0).min(17.0).min(self.bottom - self.top - self.cell_height - 2.0).max(7.0)
    }

    /// Returns the height of the `nth` parcel under a record.
    fn parcel_y(self, nth: u16) -> f32 {
        self.top + self.cell_height + 3.0 + (self.parcel_size() + 1.0) * (f32::from(nth) + 0.5)
    }

    fn parcel_capacity(self) -> u16 {
        (((self.bottom - self.top - self.cell_height - 3.0) / (self.parcel_size() + 1.0)) as u16).max(1)
    }
}

pub(super) fn draw(canvas: &mut SceneCanvas<'_>, view: &TopicView) {
    let consumers_x = canvas.width - if canvas.width < 440.0 { 80.0 } else { 136.0 };
    let (left, right) = (canvas.desktop_or_phone(52.0, 43.0), consumers_x - canvas.desktop_or_phone(62.0, 46.0));
    let height = (canvas.height - HEADER_HEIGHT) / view.partitions.len().max(1) as f32;
    let longest = view.partitions.iter().map(|partition| partition.records.len()).fold(1, usize::max);
    let pitch = ((right - left) / longest as f32).clamp(RECORD_WIDTH_RANGE.0, RECORD_WIDTH_RANGE.1);
    let capacity = ((right - left) / pitch + 0.01) as u32;
    canvas.rect("enclosure", point(0.5, HEADER_HEIGHT - 6.0), point(right + 4.0, canvas.height - 0.5));
    draw_header(canvas, view, consumers_x);
    let above = match height {
        REREAD_ROW_HEIGHT_MIN.. => (height * 0.36).max(50.0),
        70.0.. => 26.0,
        _ => (height * 0.28).min(12.0),
    };
    let cell_height = (height * 0.36).clamp(9.0, if height >= 150.0 { 30.0 } else { 22.0 });
    draw_consumers(canvas, view, consumers_x, above + cell_height / 2.0);
    for (nth, partition) in view.partitions.iter().enumerate() {
        let top = HEADER_HEIGHT + height * nth as f32;
        // A long log is shown in pages, so that it holds still.
        let focus = partition.position.unwrap_or(0).max(partition.committed);
        let page = (capacity / 2).max(1);
        let first = (focus.saturating_sub(page / 2) / page * page)
            .min((partition.records.len() as u32).saturating_sub(capacity));
        let row = Row { left, right, top: top + above, cell_height, bottom: top + height, pitch, first };
        draw_partition(canvas, nth, partition, row, height);
        draw_parcels(canvas, partition, row);
        draw_line_to_owner(canvas, view, partition, row);
        if height >= REREAD_ROW_HEIGHT_MIN {
            draw_reread_arrow(canvas, partition, row);
        }
    }
    route_non_partition_links(canvas, view);
    if view.partitions.iter().any(|partition| next_offset(partition).is_some()) {
        canvas.add_to_key(html! { path.solid.t0 d=(OFFSET_POINTER_PATH) transform="translate(0 4.5)" {} }, "next up");
    }
    canvas.explain_cell("wash", "an order, by offset");
}

/// Returns the offset of the record that is processed next, if there is one and somebody is reading.
fn next_offset(partition: &PartitionView) -> Option<u32> {
    partition.position.filter(|position| (*position as usize) < partition.records.len())
}

/// Returns whether a consumer has missed its poll deadline, and so has left the group.
fn has_left_group(consumer: &ConsumerView) -> bool {
    consumer.deadline_percent == Some(100)
}

/// Returns whether a consumer is a member of the group that has a partition.
fn owns_partition(view: &TopicView, id: ProcessId) -> bool {
    !has_left_group(&view.consumers[id.index()]) && view.partitions.iter().any(|partition| partition.owner == Some(id))
}

fn draw_header(canvas: &mut SceneCanvas<'_>, view: &TopicView, consumers_x: f32) {
    let half = canvas.ring_half_width(view.broker, 12.0);
    canvas.draw_service(view.broker, point(half + 2.0, 14.0), 12.0, "is-plain t0", "");
    canvas.draw_unplaced_clients(view.broker, point(2.0 * half + 50.0, 14.0), point(12.0, 0.0), false);
    let producers =
        canvas.clients_of(view.broker).into_iter().map(|id| canvas.process_area(id).at.x + 20.0).reduce(f32::max);
    if let Some(x) = producers {
        canvas.old_text("muted", point(x, 12.0), "producer");
    }
    let state = if view.is_rebalancing { "rebalancing".to_owned() } else { format!("generation {}", view.generation) };
    let right = (consumers_x + 90.0).min(canvas.width);
    let room = right - producers.map_or(2.0 * half, |x| x + canvas.old_text_width("", "producer")) - 16.0;
    canvas.old_label(
        "end muted",
        point(right, 12.0),
        room,
        &[format!("consumer group, {state}"), format!("group: {state}")],
    );

    let (half, y) = (
        canvas.ring_half_width(view.warehouse, 17.0).min(if canvas.width < 440.0 { 32.0 } else { 41.0 }),
        HEADER_HEIGHT.midpoint(canvas.height),
    );
    let x = canvas.width - half - 4.0;
    canvas.draw_database(view.warehouse, point(x - half, y - 17.0), point(x + half, y + 17.0));
    if canvas.width >= 440.0 {
        canvas.old_text("end halo muted", point(canvas.width, y + 30.0), "warehouse");
    }
}

/// Draws the consumers, each `middle` below the top of its share of the height if there is room, like a partition.
fn draw_consumers(canvas: &mut SceneCanvas<'_>, view: &TopicView, x: f32, middle: f32) {
    let height = (canvas.height - HEADER_HEIGHT) / view.consumers.len() as f32;
    let radius = (height / 2.0 - 4.0).clamp(9.0, canvas.desktop_or_phone(19.0, 15.0));
    for (id, consumer) in (0..).map(ProcessId).zip(&view.consumers) {
        let ConsumerView { status, is_failing, deadline_percent } = consumer;
        let (is_tall, top) = (height >= 2.0 * radius + 28.0, height * id.index() as f32);
        let lowest = height - radius - if is_tall { 22.0 } else { 1.0 };
        let at = point(x, HEADER_HEIGHT + top + middle.min(lowest).max(radius));
        let is_idle = !owns_partition(view, id) && !canvas.is_down(id);
        canvas.draw_named_ring(id, at, radius, if is_idle { "is-plain absent is-idle t0" } else { "is-plain t0" });
        if let Some(percent) = deadline_percent.filter(|_| is_tall) {
            canvas.add_markup(&html! {
                circle.countdown.(if has_left_group(consumer) { "is-fault" } else { "t2" }) cx=(Coord(at.x)) cy=(Coord(at.y)) r=(Coord(radius + 3.5)) pathLength="100" stroke-dasharray={ (percent) " 100" } {}
            });
            canvas.add_to_key(
                html! { circle.countdown.t2 r="6" pathLength="100" stroke-dasharray="70 100" {} },
                "poll deadline",
            );
        }
        if status.is_empty() {
            continue;
        }
        let tone = if *is_failing { "halo strong is-fault" } else { "halo muted" };
        if is_tall {
            // Away from the line to the warehouse, if there is room.
            let is_above =
                at.y + radius < canvas.process_area(view.warehouse).at.y && at.y - radius - 22.0 >= HEADER_HEIGHT + top;
            let y = if is_above { at.y - radius - 14.0 } else { at.y + radius + 14.0 };
            canvas.old_label(&["mid ", tone].concat(), point(x, y), canvas.desktop_or_phone(130.0, 70.0), status);
        } else if is_idle && !is_failing {
            canvas.old_draw_label_if_fits(
                tone,
                point(x + radius + 5.0, at.y),
                canvas.desktop_or_phone(50.0, 30.0),
                status,
            );
        } else if *is_failing {
            // Beside the ring, on the side of the partitions, so that the warehouse stays clear.
            canvas.old_label(
                &["end ", tone].concat(),
                point(x - radius - 4.0, at.y),
                canvas.desktop_or_phone(50.0, 44.0),
                status,
            );
        }
    }
}

fn draw_partition(canvas: &mut SceneCanvas<'_>, nth: usize, partition: &PartitionView, row: Row, height: f32) {
    canvas.old_text("strong", point(BROKER_PADDING, row.middle_y()), &format!("P{nth}"));
    let (end, committed) = (partition.records.len() as u32, partition.committed);
    if height >= 38.0 {
        let lag = end.saturating_sub(committed);
        canvas.old_label(
            "muted",
            point(BROKER_PADDING, row.middle_y() + 16.0),
            row.left - BROKER_PADDING,
            &[format!("lag {lag}"), lag.to_string()],
        );
    }
    for (offset, record) in row.visible_records(partition) {
        let (class, text, meaning) = match record {
            _ if offset < committed => ("solid t1", "mid on-solid t1", "committed"),
            RecordView { parcels: 1.., .. } => ("hollow t1", "mid strong", "processed"),
            _ if partition.position.is_some_and(|next| (next..next + partition.polled).contains(&offset)) => {
                ("tinted t2", "mid", "in the batch")
            }
            _ => ("wash", "mid faint", ""),
        };
        let (x, gap) = (row.record_x(offset), (row.pitch * 0.08).max(0.9));
        canvas.rect(class, point(x + gap, row.top), point(x + row.pitch - gap, row.top + row.cell_height));
        // The numbers of waiting records are thinned out if they would run together.
        let spare = row.pitch - canvas.old_text_width("", &end.to_string());
        let is_thinned = spare < 7.0 && meaning.is_empty() && !offset.is_multiple_of(5);
        if spare >= 3.0 && !is_thinned && row.cell_height >= 14.0 {
            canvas.old_text(text, point(x + row.pitch / 2.0, row.middle_y()), &offset.to_string());
        }
        if !meaning.is_empty() {
            canvas.explain_cell(class, meaning);
        }
    }
    let (x, is_labelled) = (row.record_x(committed), height >= 70.0);
    let bar_top = row.top - if is_labelled { 24.0 } else { 3.0 };
    canvas.line("stop t0", point(x, bar_top), point(x, row.top + row.cell_height + 2.0));
    if is_labelled {
        let text = format!("committed: {committed}");
        let fits_right = x + canvas.old_text_width("", &text) + 8.0 < row.right;
        let (class, shift) = if fits_right { ("halo strong", 5.0) } else { ("halo end strong", -5.0) };
        canvas.old_text(class, point(x + shift, row.top - 18.0), &text);
        // The line to an owner that stands elsewhere is hard to follow, so name it on the side that is free.
        if let Some(owner) =
            partition.owner.filter(|id| (canvas.process_area(*id).at.y - row.middle_y()).abs() > height / 2.0)
        {
            let width = canvas.old_text_width("", &text) + 16.0;
            let (before, after) = if fits_right { (x - 8.0, x + width) } else { (x - width, x + 8.0) };
            let (class, at, room) = if before - row.left > row.right - after {
                ("strong", row.left, before - row.left)
            } else {
                ("end strong", row.right, row.right - after)
            };
            let name = canvas.process_name(owner);
            canvas.old_draw_label_if_fits(class, point(at, row.top - 18.0), room, &[format!("read by {name}")]);
        }
    }
    if let Some(position) = next_offset(partition) {
        canvas.symbol("solid t0", point(row.record_x(position) + row.pitch / 2.0, row.top), OFFSET_POINTER_PATH);
    }
}

/// Draws a parcel for each shipment, with repeats in red, and names the worst that has happened.
fn draw_parcels(canvas: &mut SceneCanvas<'_>, partition: &PartitionView, row: Row) {
    let (capacity, scale) = (row.parcel_capacity(), row.parcel_size() / 22.0);
    let mut worst: Option<(u16, u32, Vec<String>)> = None;
    for (offset, record) in row.visible_records(partition) {
        let x = row.record_x(offset) + row.pitch / 2.0;
        for nth in 0..record.parcels.min(capacity) {
            let is_harm = nth > 0 || record.is_overtaken || (capacity == 1 && record.parcels > 1);
            canvas.draw_parcel(if is_harm { "is-fault" } else { "t5" }, point(x, row.parcel_y(nth)), scale);
        }
        for nth in record.parcels..record.parcels.saturating_add(record.skipped_repeats).min(capacity) {
            canvas.draw_parcel("absent is-plain", point(x, row.parcel_y(nth)), scale);
            canvas.add_to_key(html! { path.parcel.absent.is-plain d=(PARCEL_PATH) {} }, "duplicate skipped");
        }
        let harm = match *record {
            RecordView { is_lost: true, .. } => {
                canvas.cross(point(x, row.parcel_y(0)));
                (u16::MAX, vec!["never shipped".to_owned(), "lost".to_owned()])
            }
            RecordView { parcels: 2, .. } => (2, vec!["shipped twice".to_owned(), "2×".to_owned()]),
            RecordView { parcels: count @ 3.., .. } => {
                (count, vec![format!("shipped {count} times"), format!("{count}×")])
            }
            RecordView { is_overtaken: true, .. } => (1, vec!["overtaken".to_owned(), "late".to_owned()]),
            _ => continue,
        };
        worst = Some(match worst {
            Some((rank, _, words)) if rank > harm.0 => (rank, offset, words),
            _ => (harm.0, offset, harm.1),
        });
    }
    if partition.records.iter().any(|record| record.parcels > 0) {
        canvas.add_to_key(html! { path.parcel.t5 d=(PARCEL_PATH) {} }, "a parcel");
    }
    let skipped = row.visible_records(partition).filter(|(_, record)| record.skipped_repeats > 0).last();
    if let Some((last, _)) = skipped.filter(|_| worst.is_none() && capacity > 1) {
        let at = point(row.record_x(last + 1) + 4.0, row.parcel_y(1));
        canvas.old_draw_label_if_fits(
            "strong",
            at,
            row.right - at.x,
            &["read again, but not shipped again", "not shipped again"],
        );
    }
    if let Some((_, last, words)) = worst {
        // Crosses are named below the first of them, because later records may have been shipped.
        let first_lost = row.visible_records(partition).find(|(_, record)| record.is_lost).filter(|_| capacity > 1);
        let offset = first_lost.map_or(last + 1, |(offset, _)| offset);
        let at = point(row.record_x(offset) + 4.0, row.parcel_y(u16::from(capacity > 1)));
        canvas.old_draw_label_if_fits(
            "halo strong is-fault",
            at,
            row.right + canvas.desktop_or_phone(30.0, 4.0) - at.x,
            &words,
        );
    }
}

/// Draws an arrow from the last record that was shipped back to the committed offset, once the owner has started over.
fn draw_reread_arrow(canvas: &mut SceneCanvas<'_>, partition: &PartitionView, row: Row) {
    let is_uncommitted = |(offset, record): &(u32, &RecordView)| *offset >= partition.committed && record.parcels > 0;
    let uncommitted = || row.visible_records(partition).filter(is_uncommitted);
    let Some((last, _)) = uncommitted().last() else { return };
    // The record at the owner's position has its parcel a moment before the owner hears so and moves on.
    if partition.position.is_none_or(|next| next >= last) && uncommitted().all(|(_, record)| record.parcels == 1) {
        return;
    }
    let (from, to, y) = (row.record_x(last + 1), row.record_x(partition.committed), row.top - 38.0);
    let d = format!("M{} {}V{}H{}v6", Coord(from), Coord(row.top - 2.0), Coord(y), Coord(to));
    canvas.path("strand is-fault", &d);
    canvas.draw_arrowhead("is-fault", point(to, y), point(to, y + 13.0));
    let wordings = ["not committed, so read again", "no commit: read again", "read again"];
    canvas.old_draw_label_if_fits(
        "mid strong is-fault",
        point(from.midpoint(to), y - 8.0),
        from - to - 12.0,
        &wordings,
    );
}

/// Draws the line from a partition to its owner. The first line to a consumer is its link to the broker.
fn draw_line_to_owner(canvas: &mut SceneCanvas<'_>, view: &TopicView, partition: &PartitionView, row: Row) {
    let Some(owner) = partition.owner.filter(|id| owns_partition(view, *id)) else { return };
    let start = point(row.record_x(partition.records.len() as u32) + 3.0, row.middle_y());
    let (corner, to) = (point(row.right + 4.0, start.y), left_edge_point(canvas, owner));
    if canvas.arrangement.routes.iter().any(|route| route.caller == owner) {
        canvas.path("axis", &(line_path(start, corner) + &line_path(corner, to)));
    } else {
        canvas.line("axis", start, corner);
        canvas.route_link(owner, view.broker, to, corner, Point::default());
    }
}

fn left_edge_point(canvas: &SceneCanvas<'_>, id: ProcessId) -> Point {
    let body = canvas.process_area(id);
    point(body.at.x - body.half_size.x - 4.0, body.at.y)
}

/// Routes the links that matter without a partition: those to the warehouse, and any that is cut.
fn route_non_partition_links(canvas: &mut SceneCanvas<'_>, view: &TopicView) {
    for id in (0..).map(ProcessId).take(view.consumers.len()) {
        let is_cut = |to| canvas.view.links.iter().any(|link| (link.a, link.b) == (id, to) && link.is_cut());
        let (broker_is_cut, warehouse_is_cut) = (is_cut(view.broker), is_cut(view.warehouse));
        let has_work = view.partitions.iter().any(|partition| partition.owner == Some(id));
        if broker_is_cut && !owns_partition(view, id) {
            let to = left_edge_point(canvas, id);
            canvas.route_link(id, view.broker, to, point(to.x - 30.0, to.y + 12.0), Point::default());
        }
        if has_work || warehouse_is_cut {
            canvas.route_straight(id, view.warehouse);
        }
    }
}
