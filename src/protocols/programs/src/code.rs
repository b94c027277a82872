//! The settings with their programs, rows and figures parsed, shared by all processes of a run.

use std::sync::Arc;

use sim::ProcessId;

use crate::ProgramsConfig;
use crate::language::{FigureSpec, Line, Name, Parser, RowKind, RowSpec, Step, TableStatement};

#[derive(Debug)]
pub(super) struct Code {
    pub(super) config: Arc<ProgramsConfig>,
    pub(super) rows: Vec<RowSpec>,
    pub(super) figures: Vec<FigureSpec>,
    /// Indexed by service and version, without the lines that never run.
    programs: Vec<Vec<Vec<Line>>>,
    /// For each service, a bit mask of the services it calls or deploys, even in lines that never run.
    callees: Vec<u8>,
}

impl Code {
    /// Parses settings that have been validated.
    pub(super) fn new(config: Arc<ProgramsConfig>) -> Self {
        let parser = Parser(&config);
        let (mut programs, mut callees) = (Vec::new(), Vec::new());
        for service in &config.services {
            let (mut versions, mut mask) = (Vec::new(), 0);
            for version in &service.program_versions {
                let mut lines = Vec::new();
                let mut held_back = Vec::new();
                for line in version.source_lines.iter().filter_map(|text| parser.line(text).ok()) {
                    if let Step::Call(other) | Step::Deploy(other, _) = line.step {
                        mask |= 1 << other;
                    }
                    let commits = line.step == Step::Commit;
                    match line.step {
                        _ if line.never_runs() => {}
                        Step::Outbox(_) if config.broken_rules.write_outbox_after_commit => held_back.push(line),
                        _ => lines.push(line),
                    }
                    if commits {
                        lines.append(&mut held_back);
                    }
                }
                lines.append(&mut held_back);
                versions.push(lines);
            }
            programs.push(versions);
            callees.push(mask);
        }
        let rows = config.initial_rows.iter().filter_map(|text| parser.initial_row(text).ok()).collect();
        let figures = config.metric_formulas.iter().filter_map(|text| parser.figure(text).ok()).collect();
        Self { config, rows, figures, programs, callees }
    }

    pub(super) fn program(&self, service: u8, version: u8) -> &[Line] {
        &self.programs[usize::from(service)][usize::from(version)]
    }

    pub(super) fn may_call(&self, service: u8, other: u8) -> bool {
        self.callees[usize::from(service)] >> other & 1 == 1
    }

    /// Returns whether any line that can run matches the predicate.
    pub(super) fn has_step(&self, is: &dyn Fn(&Step) -> bool) -> bool {
        self.programs.iter().flatten().flatten().any(|line| is(&line.step))
    }

    /// Returns whether a service has callers, but the named numbers disable every call to it.
    pub(super) fn is_unused(&self, service: u8) -> bool {
        let calls_it = |step: &Step| matches!(*step, Step::Call(other) | Step::Outbox(other) | Step::Send(other, _) | Step::Deploy(other, _) if other == service);
        (0..service).any(|caller| self.may_call(caller, service)) && !self.has_step(&calls_it)
    }

    /// Returns whether a service stores or forwards order numbers, which must then be unique.
    pub(super) fn needs_unique_orders(&self, service: u8) -> bool {
        self.programs[usize::from(service)].iter().flatten().any(|line| {
            matches!(line.step, Step::Call(_) | Step::Outbox(_) | Step::Send(..) | Step::HandOut(_))
                || matches!(line.step, Step::Table(TableStatement::Insert(_)))
        })
    }

    pub(super) fn row_name(&self, row: u8) -> Name {
        self.rows[usize::from(row)].name.clone()
    }

    pub(super) fn row_kind(&self, row: u8) -> RowKind {
        self.rows[usize::from(row)].kind
    }

    /// Returns the node that holds a row: the database or the cache.
    pub(super) fn store_of(&self, row: &RowSpec) -> Option<ProcessId> {
        if row.kind == RowKind::Cached { self.config.cache_node } else { self.config.database_node }
    }

    pub(super) fn is_set(&self, name: &str) -> bool {
        self.rows.iter().any(|row| row.kind == RowKind::Set && *row.name == *name)
    }
}
