//! Works out when a dependency's fault made requests fail, and what hid it at other times.

use model::view::scene::dependencies::{
    DependenciesView, DependencyFault, DependencyFaultSpan, DependencyHistory, FailureCause, FaultEffect,
};
use model::view::scene::trace::TraceSpanKind;
use sim::Time;

use crate::{App, DependencyCaller};

/// Returns a dependency's faults, divided wherever the gravest fault or its effect changes.
pub(super) fn divide_faults(
    app: &App,
    view: &DependenciesView,
    history: &DependencyHistory,
) -> Vec<DependencyFaultSpan> {
    let (id, now) = (history.process, view.trace.now);
    let mut faults = Vec::new();
    for span in view.trace.spans.iter().filter(|span| span.process == id) {
        let fault = if span.kind == TraceSpanKind::Down { DependencyFault::Down } else { DependencyFault::Paused };
        faults.push((fault, span.from, span.to.unwrap_or(now)));
    }
    for cut in view.trace.cuts.iter().filter(|cut| cut.link.0 == id || cut.link.1 == id) {
        faults.push((DependencyFault::CutOff, cut.from, cut.to.unwrap_or(now)));
    }
    let mut spans: Vec<DependencyFaultSpan> = Vec::new();
    let mut from = view.trace.since;
    while from < now {
        let mut to = faults.iter().flat_map(|it| [it.1, it.2]).filter(|at| *at > from).fold(now, Time::min);
        if let Some(&(fault, _, end)) = faults.iter().filter(|it| (it.1..it.2).contains(&from)).min() {
            let (effect, until) = effect_at(app, view, history, from, end);
            to = to.min(until);
            match spans.last_mut().filter(|last| (last.to, last.fault, last.effect) == (from, fault, effect)) {
                Some(last) => last.to = to,
                None => spans.push(DependencyFaultSpan { from, to, fault, effect }),
            }
        }
        from = to;
    }
    spans
}

/// Returns the effect of a fault that lasts until `end`, and the next time at which that may change.
fn effect_at(
    app: &App,
    view: &DependenciesView,
    history: &DependencyHistory,
    at: Time,
    end: Time,
) -> (FaultEffect, Time) {
    let answer = history.answers.get(history.answers.partition_point(|it| it.to <= at));
    let is_cached = answer.is_some_and(|it| it.from <= at);
    let mut until = answer.map_or(end, |it| if is_cached { it.to } else { it.from });
    let (mut fails_now, mut fails_later, mut another_fails) = (false, false, false);
    // A browser's lookups come first, so no fault behind the service can hide them.
    let is_first = |id| app.dependency_config(id).is_some_and(|it| it.called_by != DependencyCaller::Service);
    for period in view.failures.iter().filter(|it| it.to > at && it.from < end) {
        let FailureCause::Dependency(id) = period.cause else { continue };
        let has_begun = period.from <= at;
        until = until.min(if has_begun { period.to } else { period.from });
        fails_now |= id == history.process && has_begun;
        fails_later |= id == history.process;
        another_fails |= id != history.process && has_begun && (is_first(id) || !is_first(history.process));
    }
    let effect = match () {
        () if fails_now => FaultEffect::Failure,
        () if is_cached => FaultEffect::HiddenByCache,
        () if another_fails => FaultEffect::HiddenByFault,
        () if fails_later => FaultEffect::Failure,
        () => FaultEffect::Unnoticed,
    };
    (effect, until)
}
