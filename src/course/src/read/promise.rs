//! Reads a lab's `[promise]`.

use check::Predicate;
use check::hunt::{LabPromise, Promise};
use model::Op;
use registry::Scenario;
use sim::{Action, Time};
use toml::Spanned;
use toml::de::{DeTable, DeValue};

use super::attack::fault_group;
use super::names;
use super::spec::PromiseSpec;
use super::toml_text::TomlText;
use crate::problem::{Problems, suggest};
use labs::SAID_MAX;
use labs::attack::{DeclaredPromise, Plan};

impl PromiseSpec {
    /// Checks the promise against its lab's scenario, which is valid.
    pub(super) fn read(
        self,
        requests: Vec<Action<Op>>,
        toml: TomlText<'_>,
        lab: &Scenario,
        problems: &mut Problems<'_>,
    ) -> DeclaredPromise {
        self.check(toml, lab, problems);
        let group = |word: &Spanned<String>| {
            fault_group(word.get_ref()).map_err(|(what, help)| problems.add(toml.line(&word.span()), what, help)).ok()
        };
        let faults = self.faults.map_or_else(|| Plan::default().faults, |it| it.iter().filter_map(group).collect());
        let between = self.between.map(|it| it.into_inner().map(|moment| Time::ZERO + moment.0));
        let promise = Promise {
            text: self.text.get_ref().trim().trim_end_matches('.').to_owned(),
            invariants: self.invariants.into_iter().map(Spanned::into_inner).collect(),
            consistency: self.consistency.map(Spanned::into_inner),
            that: self.that.map(Spanned::into_inner),
            within: self.within.map(|it| it.into_inner().0),
            on: self.on.into_iter().map(Spanned::into_inner).collect(),
            from: between.map_or(Time::ZERO, |[from, _]| from),
            to: between.map(|[_, to]| to),
            requests,
        };
        if !promise.has_checks() && LabPromise::new(lab, Some(&promise)).invariants.is_empty() {
            let what = "this promise checks nothing, because the protocol has no invariants";
            problems.add(toml.line(&self.text.span()), what, "add `that`");
        }
        DeclaredPromise { promise, faults, toml: table_text(toml).unwrap_or_default() }
    }

    fn check(&self, toml: TomlText<'_>, lab: &Scenario, problems: &mut Problems<'_>) {
        let named: Vec<_> =
            self.invariants.iter().map(|it| (toml.line(&it.span()), Predicate::Breaks(it.get_ref().clone()))).collect();
        let that = self.that.iter().map(|it| (toml.line(&it.span()), it.get_ref()));
        names::check(lab, named.iter().map(|(line, it)| (*line, it)).chain(that), problems);

        let mut wrong = |span, what: &str, help: &str| problems.add(toml.line(&span), what, help);
        let length = self.text.get_ref().trim().chars().count();
        if !(1..=SAID_MAX).contains(&length) {
            let help = format!("say what is promised in up to {SAID_MAX}, such as \"Nobody is charged twice\"");
            wrong(self.text.span(), &format!("this promise has {length} characters"), &help);
        }
        let waived = registry::invariants::waived(lab);
        for name in self.invariants.iter().filter(|name| waived.contains(&name.get_ref().as_str())) {
            let what =
                format!("`{}` doesn't apply with this lab's settings, so nothing could break it", name.get_ref());
            wrong(name.span(), &what, "state the promise with `that` or `consistency`");
        }
        if let Some(model) = self.consistency.as_ref().filter(|_| !lab.protocol.is_plain_store()) {
            wrong(model.span(), "`consistency` needs a key-value store", "use `invariants` or `that`");
        }
        if let Some(within) = self.within.as_ref().filter(|_| self.that.is_none()) {
            wrong(within.span(), "`within` needs a predicate", "add `that`, which has to hold again after this time");
        }
        if let Some(request) = self.requests.first().filter(|_| self.that.is_some()) {
            wrong(request.span(), "a promise with `that` gets no random requests", "put them in `at`");
        }
        for node in self.on.iter().filter(|node| !lab.nodes.contains(node.get_ref())) {
            let help = suggest(node.get_ref(), lab.nodes.iter().map(String::as_str));
            wrong(node.span(), &format!("there is no node `{}` in this lab", node.get_ref()), &help);
        }
        if let Some(between) = &self.between {
            let [from, to] = between.get_ref().map(|moment| Time::ZERO + moment.0);
            if from >= to || to > lab.until {
                let help = format!("write a start and a later end, up to {}", lab.until);
                wrong(between.span(), &format!("no fault can happen from {from} to {to}"), &help);
            }
        }
    }
}

/// Writes a block's promise as a table of its own, however its author has nested it.
fn table_text(toml: TomlText<'_>) -> Option<String> {
    let block = DeTable::parse(toml.text).ok()?;
    Some(format!("\n[promise]\n{}\n", entries(block.get_ref().get("promise")?.get_ref().as_table()?, toml).join("\n")))
}

fn entries(table: &DeTable<'_>, toml: TomlText<'_>) -> Vec<String> {
    table.iter().map(|(key, value)| format!("{} = {}", key.get_ref(), inline(value, toml))).collect()
}

fn inline(value: &Spanned<DeValue<'_>>, toml: TomlText<'_>) -> String {
    match value.get_ref() {
        DeValue::Table(table) => format!("{{ {} }}", entries(table, toml).join(", ")),
        DeValue::Array(all) => format!("[{}]", all.iter().map(|it| inline(it, toml)).collect::<Vec<_>>().join(", ")),
        _ => toml.text[value.span()].to_owned(),
    }
}
