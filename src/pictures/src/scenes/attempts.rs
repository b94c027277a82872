//! A crowd at one row: a line for each request, and a dash for each attempt, so that retries form a triangle.

use core::fmt::Write as _;

use maud::html;
use model::view::scene::AttemptsView;
use model::words::{count_with_noun, say};
use sim::Time;

use super::scene_canvas::{Fill, SceneCanvas};
use crate::canvas::{Anchor, Label, Priority, Scale, TextStyle, line_path, point};
use crate::number::Coord;
use crate::scenes::scene::Scene;

/// Draws the crowd, the service, and the database with its row.
fn draw_header(canvas: &mut SceneCanvas<'_>, view: &AttemptsView) {
    let (width, y) = (canvas.width, 22.0);
    canvas.draw_service(view.service, point(width * 0.38, y), 20.0, "is-plain", "");
    let right = (width * 0.66 + 21.0).min(width - 86.0);
    let left = right - 2.0 * canvas.database_half_width(view.database, 37.0);
    canvas.draw_database(view.database, point(left, y - 18.5), point(right, y + 18.5));
    canvas.route_straight(view.service, view.database);
    canvas.draw_unplaced_clients(view.service, point(width * 0.12, y), point(30.0, 0.0), true);
    let row = point(right + 27.0, y);
    canvas.cell("t1", Fill::Solid, row, 36.0, &view.row.1.to_string());
    let name = Label::new(TextStyle::CODE.class("muted"), &[&view.row.0]).at(Anchor::start(point(row.x + 24.0, y)));
    canvas.label(name.at(Anchor::start(point(row.x - 18.0, y + 18.0))));
}

impl Scene for AttemptsView {
    fn draw(&self, canvas: &mut SceneCanvas<'_>) {
        draw_header(canvas, self);
        let width = canvas.width;
        let (top, bottom) = (82.0, canvas.height - 22.0);
        let axis = Scale::until(canvas.end, 0.0, width);
        canvas.grow_along(&|at| axis.at_time(at));
        canvas.label(
            Label::new(TextStyle::MUTED, &[canvas.say(&say!("one line for each [request]"))])
                .at(Anchor::start(point(0.0, top - 12.0))),
        );
        let level = Label::new(TextStyle::STRONG, &[format!("at {}", self.isolation)]);
        canvas.label(level.at(Anchor::end(point(width, top - 12.0))).required());
        canvas.line("axis", point(0.0, bottom + 4.0), point(width, bottom + 4.0));
        canvas.label(Label::new(TextStyle::MUTED, &["time"]).at(Anchor::end(point(width, bottom + 15.0))));
        canvas.add_to_key(
            html! { path.attempts.is-fault d="M-9 0h7m3 0h7" stroke-width="3" {} },
            &if canvas.is_narrow {
                "aborted".to_owned()
            } else {
                canvas.say(&say!("aborted by a conflicting [write]"))
            },
        );
        canvas.add_to_key(html! { circle.solid.t1 r="5" {} }, "commit");
        canvas.add_to_key(html! { path.attempts.t0 d="M-9 0H9" stroke-width="3" {} }, "running");
        let pitch = ((bottom - top) / self.requests.len().max(1) as f32).min(14.0);
        let (mut aborted, mut succeeded, mut running) = (String::new(), String::new(), String::new());
        let mut last_commit = None;
        let draw_lines =
            |hue: &str, d: &str| html! { path.attempts.(hue) d=(d) stroke-width=(Coord((pitch * 0.55).min(4.0))) {} };
        for (attempts, nth) in self.requests.iter().zip(0_u8..) {
            let y = top + pitch * (f32::from(nth) + 0.5);
            for attempt in attempts {
                let (from, to) =
                    (axis.at_time(attempt.from), axis.at_time(attempt.end.map_or(canvas.view.at, |(at, _)| at)));
                let path = match attempt.end {
                    Some((_, true)) => &mut succeeded,
                    Some((_, false)) => &mut aborted,
                    None => &mut running,
                };
                let _ = write!(path, "M{} {}h{}", Coord(from), Coord(y), Coord((to - from - 1.5).max(1.0)));
                canvas.continue_mark(to, &|left| draw_lines("t0", &line_path(point(left, y), point(to, y))));
                if let Some((_, true)) = attempt.end {
                    canvas.dot("solid t1", point(to + 1.0, y), (pitch * 0.6).clamp(2.0, 4.0));
                    last_commit = Some((point(to, y), attempts.len(), nth));
                }
            }
        }
        for (hue, d) in [("is-fault", aborted), ("t1", succeeded), ("t0", running)] {
            canvas.add_markup(draw_lines(hue, &d));
        }
        let half = self.requests.len() / 2;
        if let Some(end) = self.requests[..half]
            .last()
            .and_then(|attempts| attempts.last()?.end)
            .filter(|_| half >= 10 && last_commit.is_some_and(|(.., nth)| usize::from(nth) + 1 == self.requests.len()))
        {
            let (corner, tries) = (
                point(axis.at_time(end.0), top + pitch * half as f32),
                self.requests[..half].iter().map(Vec::len).sum::<usize>(),
            );
            canvas.line(
                "strand is-plain",
                point(axis.at_time(self.requests[0][0].from) - 4.0, corner.y),
                point(corner.x + 16.0, corner.y),
            );
            let wordings = [
                canvas.say(&say!("{half} [requests] take {tries} attempts")),
                format!("first {half}: {tries} in all"),
                format!("{tries} in all"),
            ];
            let beside = Anchor::start(point(corner.x + 22.0, corner.y));
            canvas.label(Label::new(TextStyle::STRONG, &wordings).at(beside).priority(Priority::High));
        }
        let first = self.requests.first().and_then(|attempts| attempts.last()?.end).map_or(Time::ZERO, |(at, _)| at);
        if let Some((at, tries, nth)) = last_commit {
            let tries = count_with_noun(tries as u64, "attempt");
            let x = at.x.max(axis.at_time(canvas.view.at).min(at.x + 12.0)) + 10.0;
            let room = (width - x).max(canvas.text_width(TextStyle::STRONG, &tries));
            let label = Label::new(
                TextStyle::STRONG.class("halo"),
                &[canvas.say(&say!("[request] {number}: ", number = nth + 1)) + &tries, tries],
            );
            canvas
                .label(label.at(Anchor::start(point(x, at.y.min(bottom - 7.0)))).max_width(room).sliding().required());
            if at.y > top + 24.0 {
                let x = axis.at_time(first) + (at.x - axis.at_time(first)) * 14.0 / (at.y - top) + 22.0;
                let tries = count_with_noun(self.requests[0].len() as u64, "attempt");
                let label = Label::new(TextStyle::STRONG, &[canvas.say(&say!("[request] 1: ")) + &tries, tries]);
                canvas.label(label.at(Anchor::start(point(x, top + 5.0))));
            }
        }
    }
}
