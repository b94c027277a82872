//! A table's columns and a service's instances or versions on one time axis. The table changes in an instant, and the
//! instances one by one.

mod steps;
mod versions;

use model::view::scene::{ColumnState, ColumnView, Instance, RequestResult, ServicesView};
use sim::{Span, Time};

use super::bars::{draw_segment, draw_solid_segment};
use super::program::{LINE_HEIGHT, version_hue, version_hue_and_name};
use super::scene_canvas::SceneCanvas;
use crate::canvas::{Anchor, Label, Point, Priority, Rect, Scale, TextStyle, Wording, point};
use crate::layout::ProcessArea;

/// The axis shows at least this much time, and grows with the run.
const SPAN_MIN: Span = Span::from_secs(10);
/// The axis stops growing this long after the last change.
const AXIS_TIME_AFTER_LAST_CHANGE: Span = Span::from_secs(3);

/// The distance between two instances that have no rows of their own.
const GROUPED_INSTANCE_SPACING: f32 = 24.0;
/// The least height of a row that has words above its bar.
const HEADED_ROW_HEIGHT_MIN: f32 = 31.0;
const DATABASE_HEIGHT: f32 = 40.0;

/// One row of the chart.
#[derive(Clone, Copy)]
struct Row {
    axis: Scale,
    /// The upper and the lower edge of its bar.
    top: f32,
    bottom: f32,
    /// Whether there is room for words above the bar.
    has_heading: bool,
}

impl Row {
    fn middle_y(self) -> f32 {
        self.top.midpoint(self.bottom)
    }

    /// Returns the bounds of a part of the bar.
    fn segment(self, [from, to]: [f32; 2]) -> Rect {
        Rect { left: from, top: self.top, right: to.max(from + 1.5), bottom: self.bottom }
    }
}

pub(super) fn draw(canvas: &mut SceneCanvas<'_>, view: &ServicesView) {
    let Some(database) = &view.database else { return };
    let spans = versions::version_time_spans(view, canvas.view.at);
    // A lane for each instance is clear only for a single change of version.
    let is_scripted = !canvas.facts.lab.scenario.script.is_empty();
    let is_deployed = view.instances.iter().any(|instance| !instance.versions.is_empty());
    let by_version = is_deployed && (!is_scripted || spans.len() > 2 || view.instances.iter().any(was_rolled_back));
    let (width, columns) = (canvas.width, &database.columns[..database.columns.len().min(3)]);
    let (lanes, count) = (columns.len().max(2), view.instances.len() as f32);
    // A low picture lists fewer steps, and then drops the instances' headings. The columns keep theirs.
    let step_rows = if canvas.height - 80.0 >= HEADED_ROW_HEIGHT_MIN * (lanes as f32 + count) { 3 } else { 2 };
    let top = if view.deployer.is_some() { 19.0 + LINE_HEIGHT * step_rows as f32 } else { 4.0 };
    let column_pitch = ((canvas.height - top - 10.0) / (lanes as f32 + count)).max(HEADED_ROW_HEIGHT_MIN);
    let versions_top = top + column_pitch * lanes as f32 + 4.0;
    let pitch = (canvas.height - versions_top - 6.0) / count;
    let radius = if by_version { 10.5 } else { (pitch / 2.0 - 3.0).clamp(10.0, canvas.desktop_or_phone(19.0, 16.0)) };
    let ring_half = view.instances.iter().map(|it| canvas.ring_half_width(it.id, radius)).fold(0.0, f32::max);
    let database_half = canvas.database_half_width(database.id, DATABASE_HEIGHT);
    let rings = canvas.desktop_or_phone(112.0, 58.0).max(ring_half + canvas.desktop_or_phone(80.0, 42.0));
    let now = deployment_settled_time(view).map_or(u64::MAX, |at| at.0).min(canvas.view.at.0);
    let span = Time((now + now / 16).max(SPAN_MIN.0).min(canvas.end.0));
    let axis = Scale::until(span, rings + ring_half.max(database_half) + canvas.desktop_or_phone(47.0, 23.0), width);
    canvas.grow_along(&|at| axis.at_time(at).min(axis.end));
    let row = |nth: usize| {
        let (pitch, bottom) = match nth.checked_sub(lanes) {
            None => (column_pitch, top + column_pitch * (nth + 1) as f32 - 2.0),
            Some(nth) => (pitch, versions_top + pitch * (nth + 1) as f32 + 2.0),
        };
        Row {
            axis,
            top: bottom - (pitch - 22.0).clamp(14.0, 22.0),
            bottom,
            has_heading: pitch >= HEADED_ROW_HEIGHT_MIN,
        }
    };
    let headings =
        (0..lanes + if by_version { 0 } else { view.instances.len() }).map(row).filter(|row| row.has_heading);
    let headings = headings.map(|row| [row.top - 15.0, row.top]);
    let headings: Vec<_> =
        headings.chain(by_version.then_some([versions_top, versions_top + versions::HEADING_HEIGHT])).collect();
    steps::draw_step_markers(canvas, &view.deploy_steps, axis, [top - 8.0, canvas.height - 4.0], &headings);
    let store = row(0).top.midpoint(row(lanes - 1).bottom) - 4.0;
    let body = Rect::around(point(rings, store), database_half, DATABASE_HEIGHT / 2.0);
    canvas.draw_database(database.id, point(body.left, body.top), point(body.right, body.bottom));
    for (nth, column) in columns.iter().enumerate() {
        draw_column_states(canvas, view, column, row(nth));
    }
    // Beside versions, the instances stand together in a frame, so that no bar is taken for one of theirs.
    let group_top = versions_top.midpoint(canvas.height) - GROUPED_INSTANCE_SPACING * count / 2.0;
    if by_version {
        let half = ring_half + 5.0;
        let bottom = group_top + GROUPED_INSTANCE_SPACING * count;
        canvas.rect("wash", point(rings - half, group_top - 4.0), point(rings + half, bottom + 4.0));
        let above = Anchor::middle(point(rings - 4.0, group_top - 13.0));
        canvas.label(Label::new(TextStyle::MUTED.class("halo"), &["instances"]).at(above));
    }
    for (nth, instance) in view.instances.iter().enumerate() {
        let (row, in_group) = (row(lanes + nth), group_top + GROUPED_INSTANCE_SPACING * (nth as f32 + 0.5));
        let y = if by_version { in_group } else { row.bottom - radius + 2.0 };
        canvas.draw_service(instance.id, point(rings, y), radius, version_hue_and_name(instance).0, "");
        let (from, to) =
            (point(canvas.process_area(instance.id).bounds().right + 3.0, y), point(body.right + 2.0, store));
        // A link bends further if it has to pass wider rings.
        let detour = (rings + ring_half + 3.0 - from.x.midpoint(to.x)).max(0.0);
        let bend = point(canvas.desktop_or_phone(7.0, 5.0) * (nth + 1) as f32 + detour, 0.0);
        canvas.route_link(instance.id, database.id, from, to, bend);
        if !by_version {
            draw_instance_row(canvas, view, instance, row);
        }
    }
    if by_version {
        versions::draw(canvas, &spans, axis, [versions_top, canvas.height - 4.0]);
    }
    draw_clients(canvas, &view.instances, row(lanes).top.midpoint(canvas.height) - 6.0);
    if let Some(deployer) = &view.deployer {
        let half = canvas.ring_half_width(deployer.id, 16.0);
        let at = point(width - half - canvas.desktop_or_phone(64.0, 42.0), 17.0);
        canvas.draw_service(deployer.id, at, 16.0, "is-plain", "");
        canvas.draw_unplaced_clients(deployer.id, point(width - 13.0, at.y), point(0.0, 28.0), false);
        steps::draw_step_list(canvas, &view.deploy_steps, at.x - half - 6.0, step_rows);
    }
}

fn was_rolled_back(instance: &Instance) -> bool {
    instance.results.windows(2).any(|pair| pair[1].version < pair[0].version)
}

/// Returns the time from which nothing more happens after the steps of a deployment, if it has any.
fn deployment_settled_time(view: &ServicesView) -> Option<Time> {
    let last_step = view.deploy_steps.iter().filter_map(|step| step.started_at).max()?;
    let last_change = |instance: &Instance| {
        let is_news = |pair: &&[RequestResult]| pair[1].succeeded == Some(false) || pair[0].version != pair[1].version;
        Some(instance.results.windows(2).rfind(is_news)?[1].at)
    };
    Some(view.instances.iter().filter_map(last_change).fold(last_step, Time::max) + AXIS_TIME_AFTER_LAST_CHANGE)
}

/// Draws a column's states over time, and names the instances that it fails.
fn draw_column_states(canvas: &mut SceneCanvas<'_>, view: &ServicesView, column: &ColumnView, row: Row) {
    let (axis, now) = (row.axis, canvas.view.at);
    canvas.rect("track", point(axis.start, row.top), point(axis.end, row.bottom));
    canvas.line("axis absent", point(axis.start, row.middle_y()), point(axis.at_time(now), row.middle_y()));
    for (nth, &(since, state)) in column.states.iter().enumerate() {
        let ends = [since, column.states.get(nth + 1).map_or(now, |(next, _)| *next)].map(|at| axis.at_time(at));
        match state {
            ColumnState::Absent => {}
            ColumnState::HasNulls => {
                draw_segment(canvas, "tinted t0", TextStyle::STRONG, row.segment(ends), &["has NULLs", "NULLs"]);
            }
            ColumnState::Filled => {
                draw_solid_segment(canvas, "is-plain", row.segment(ends), &[&column.name]);
            }
        }
    }
    let state = column.states.last().map_or(ColumnState::Absent, |(_, state)| *state);
    let fails = |(name, is_read): &(String, bool)| {
        *name == column.name && (state == ColumnState::Absent || (*is_read && state == ColumnState::HasNulls))
    };
    let users = view.instances.iter().filter(|instance| instance.columns.iter().any(fails));
    let users = users.map(|instance| canvas.process_name(instance.id)).collect::<Vec<_>>().join(", ");
    let (start, end) = (Anchor::start(point(axis.start, row.top - 8.0)), Anchor::end(point(axis.end, row.top - 8.0)));
    let titles = [format!("column “{}”", column.name), format!("“{}”", column.name)];
    canvas.label(Label::new(TextStyle::STRONG, &titles).at(start).required());
    if !users.is_empty() {
        let what = if state == ColumnState::Absent { "no such column" } else { "NULLs" };
        let wordings = [&format!("{what}, but used by {users}"), &format!("{what} for {users}"), what];
        canvas.label(Label::new(TextStyle::FAULT, &wordings).at(end).required());
    } else if state != ColumnState::Absent {
        let wordings = describe_column_use(canvas, view, &column.name);
        canvas.label(Label::new(TextStyle::MUTED, &wordings).at(end));
    }
}

/// Says which instances write a column, and which read it, in a long and a short wording.
fn describe_column_use(canvas: &SceneCanvas<'_>, view: &ServicesView, column: &str) -> [String; 2] {
    let users = |is_read: bool| {
        let uses = |it: &&Instance| it.columns.iter().any(|(name, reads)| name == column && *reads == is_read);
        let names: Vec<_> =
            view.instances.iter().filter(uses).map(|instance| canvas.process_name(instance.id)).collect();
        if names.len() == view.instances.len() { "all".to_owned() } else { names.join(", ") }
    };
    match (&*users(false), &*users(true)) {
        ("", "") => ["unused now".to_owned(), "unused".to_owned()],
        (writers, "") => [format!("now written by {writers}"), format!("written by {writers}")],
        ("", readers) => [format!("now read by {readers}, and not written"), format!("read by {readers}")],
        (writers, readers) => {
            [format!("now written by {writers}, and read by {readers}"), format!("read by {readers}")]
        }
    }
}

/// Returns the number of an instance's results, without the latest while their clients haven't heard of them. The
/// figures under the picture count what clients have seen, so the bars do too.
fn reported_count(view: &ServicesView, instance: &Instance) -> usize {
    let is_reported = |result: &RequestResult| view.orders.iter().rev().any(|order| order.order == result.order);
    instance.results.iter().rposition(is_reported).map_or(0, |last| last + 1)
}

/// Draws an instance's requests over time, in the colour of their version. Neighbours that fared alike are one segment.
fn draw_instance_row(canvas: &mut SceneCanvas<'_>, view: &ServicesView, instance: &Instance, row: Row) {
    let mut from = row.axis.start;
    canvas.rect("track", point(row.axis.start, row.top), point(row.axis.end, row.bottom));
    let kind = |result: &RequestResult| (result.succeeded != Some(false)).then_some(result.version);
    let mut reported = reported_count(view, instance);
    let mut runs = instance.results.chunk_by(|one, next| kind(one) == kind(next)).peekable();
    while let Some(run) = runs.next() {
        let last = run[run.len() - 1];
        let next = runs.peek().map(|next| (next[0].at, next[0].version));
        let current = instance.versions.last().map_or(last.version, |(version, _)| *version);
        let (until, successor) = next.unwrap_or((canvas.view.at, current));
        let mut ends = [from, row.axis.at_time(until)];
        // Failures end with the last one, if their version has been replaced since.
        if last.succeeded == Some(false) && successor != last.version {
            ends[1] = row.axis.at_time(last.at).max(from + 3.0).min(ends[1]);
            if next.is_none() {
                draw_version_segment(canvas, instance, row, current, [ends[1], row.axis.at_time(until)]);
            }
        }
        if last.succeeded == Some(false) {
            let count = run.len().min(reported).to_string();
            let wordings = [&format!("{count} failed"), count.as_str()];
            draw_solid_segment(canvas, "is-fault", row.segment(ends), if reported > 0 { &wordings } else { &[] });
        } else {
            draw_version_segment(canvas, instance, row, last.version, ends);
        }
        (from, reported) = (ends[1], reported.saturating_sub(run.len()));
    }
    for (index, name) in &instance.versions {
        canvas.explain_cell(&["solid ", version_hue(*index)].concat(), name);
    }
    if row.has_heading {
        draw_instance_heading(canvas, instance, point(row.axis.start, row.top - 8.0));
    }
}

/// Draws a part of an instance's bar in the colour of a version, with its name.
fn draw_version_segment(canvas: &mut SceneCanvas<'_>, instance: &Instance, row: Row, version: u8, ends: [f32; 2]) {
    let name = instance.versions.iter().find(|(index, _)| *index == version).map(|(_, name)| name.as_str());
    draw_solid_segment(canvas, version_hue(version), row.segment(ends), name.as_slice());
}

/// Lists the columns that a program writes, and those that it reads.
fn written_and_read_columns(columns: &[(String, bool)]) -> [String; 2] {
    [false, true].map(|is_read| {
        let names = columns.iter().filter(|(_, reads)| *reads == is_read).map(|(name, _)| name.as_str());
        names.collect::<Vec<_>>().join(", ")
    })
}

/// Writes an instance's version, and what that does with the columns.
fn draw_instance_heading(canvas: &mut SceneCanvas<'_>, instance: &Instance, at: Point) {
    let (version, [writes, reads]) = (version_hue_and_name(instance).1, written_and_read_columns(&instance.columns));
    let (style, wordings) = match (&*writes, &*reads) {
        (_, "") => {
            (TextStyle::CODE.class("muted"), [format!("INSERT INTO orders ({writes})"), format!("INSERT {writes}")])
        }
        ("", _) => (TextStyle::CODE.class("muted"), [format!("SELECT {reads} FROM orders"), format!("SELECT {reads}")]),
        _ => (TextStyle::MUTED, [format!("writes {writes}; reads {reads}"), format!("reads {reads}")]),
    };
    let runs = |end: &str| match version {
        "" => Wording::default(),
        _ => Wording::new(TextStyle::STRONG, &format!("runs “{version}”{end}")),
    };
    let [long, short] = wordings.map(|text| runs(": ").then(style, &text));
    canvas.label(Label::of(long).or(short).or(runs("")).at(Anchor::start(at)).priority(Priority::High));
}

/// Draws the clients, whose links leave level, clear of their name.
fn draw_clients(canvas: &mut SceneCanvas<'_>, instances: &[Instance], y: f32) {
    let mut clients: Vec<_> = instances.iter().flat_map(|instance| canvas.clients_of(instance.id)).collect();
    clients.sort_unstable();
    clients.dedup();
    for (nth, client) in (0_u8..).zip(clients) {
        let at = point(canvas.desktop_or_phone(32.0, 16.0), y - 30.0 * f32::from(nth));
        if nth == 0 && !canvas.is_narrow {
            canvas.draw_named_client(client, at);
        } else {
            canvas.draw_client(client, at);
        }
        for instance in instances {
            let ProcessArea { at: ring, half_size: half } = canvas.process_area(instance.id);
            let (from, to) = (point(at.x + 18.0, at.y), point(ring.x - half.x - 3.0, ring.y));
            canvas.route_with_bend(client, instance.id, [from, point(to.x - 6.0, from.y), to]);
        }
    }
}
