//! Writes a scenario as an author would have: the TOML of a lab, which reads back as the same scenario.
//!
//! What is as it is by default is left out, but for what a reader of the file should see.

use core::fmt::{self, Display, Write as _};

use model::choice::choice_name;
use model::chunks::AnyConfig as _;
use model::op::{Admin, AdminKind, Op, OpKind, ReadMode};
use model::scenario::{ClientConfig, Scheduled};
use model::settings::text::{SpanDisplay, format_percent_number};
use model::settings::{FieldRef, ListKind, Table, WhenInLabFile, entries};
use registry::Scenario;
use sim::{Action, By, Change, ClockChange, Latency, Network, Pick, ProcessId, Quality, Share, Span, Target, Time};

/// What a lab says of itself besides its scenario.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Heading<'a> {
    /// Its id: lower-case words joined by hyphens.
    pub id: &'a str,
    /// Its title.
    pub title: &'a str,
    /// What one should see in it; not empty.
    pub caption: &'a str,
    /// The moment that it opens at; not after the run's end.
    pub poster: Time,
    /// What stands above it all as a comment, in as many lines as it has. May be empty.
    pub remark: &'a str,
}

/// Writes a scenario that can be run as the TOML of a lab. Reading it gives the same scenario.
pub fn lab_toml(scenario: &Scenario, heading: &Heading<'_>) -> String {
    let mut toml = String::new();
    let writer = Writer { scenario };
    writer.write(&mut toml, heading).expect("writing to a string does not fail");
    toml
}

struct Writer<'a> {
    scenario: &'a Scenario,
}

impl Writer<'_> {
    fn write(&self, out: &mut String, heading: &Heading<'_>) -> fmt::Result {
        let scenario = self.scenario;
        for line in heading.remark.lines() {
            let line: String = line.chars().map(|c| if c.is_control() { ' ' } else { c }).collect();
            writeln!(out, "{}", format!("# {line}").trim_end())?;
        }
        writeln!(out, "id = {}", text(heading.id))?;
        writeln!(out, "title = {}", text(heading.title))?;
        writeln!(out, "caption = {}", text(heading.caption))?;
        writeln!(out, "protocol = {}", text(scenario.protocol.keyword()))?;
        let (mut settings, mut nodes) = (String::new(), scenario.nodes.as_slice());
        if let Some(table) = scenario.protocol.clone().settings() {
            self.settings(&mut settings, table, scenario.protocol.name(), false, &mut nodes)?;
        }
        writeln!(out, "nodes = {}", list(nodes.iter().map(|name| text(name))))?;
        writeln!(out, "seed = {}", scenario.seed)?;
        writeln!(out, "until = {}", moment(scenario.until))?;
        writeln!(out, "poster = {}", moment(heading.poster))?;
        for client in &scenario.clients {
            self.client(out, client)?;
        }
        self.network(out, &scenario.network)?;
        out.push_str(&settings);
        for scheduled in &scenario.script {
            self.scheduled(out, scheduled)?;
        }
        Ok(())
    }

    fn client(&self, out: &mut String, client: &ClientConfig) -> fmt::Result {
        writeln!(out, "\n[[clients]]\nname = {}", text(&client.name))?;
        if !client.linked_servers.is_empty() {
            writeln!(out, "near = {}", self.processes(&client.linked_servers))?;
        }
        if let Some(every) = client.op_interval {
            writeln!(out, "write_every = {}", length(every))?;
        }
        if !client.op_kinds.is_empty() {
            writeln!(out, "does = {}", list(client.op_kinds.iter().map(|deed| text(deed_word(*deed)))))?;
        }
        writeln!(out, "timeout = {}", length(client.timeout))
    }

    fn network(&self, out: &mut String, network: &Network) -> fmt::Result {
        let Quality { latency, loss, duplication, reordering } = network.quality;
        writeln!(out, "\n[network]\nlatency = {}", latency_text(latency))?;
        for (key, share) in [("loss", loss), ("duplication", duplication), ("reordering", reordering)] {
            if share != Share(0) {
                writeln!(out, "{key} = {}", share_text(share))?;
            }
        }
        let mut links = network.links.as_slice();
        while let [(from, to, change), rest @ ..] = links {
            let both = rest.first() == Some(&(*to, *from, *change));
            links = if both { &rest[1..] } else { rest };
            writeln!(out, "\n[[network.link]]\nfrom = {}\nto = {}", self.process(*from), self.process(*to))?;
            if both {
                writeln!(out, "both = true")?;
            }
            for (key, value) in change_keys(change) {
                writeln!(out, "{key} = {value}")?;
            }
        }
        Ok(())
    }

    /// A protocol's table, and after it those nested in it. Unless it is `headed` already, it gets a header with its first
    /// value. Nodes that it declares itself are taken off the end of `nodes`.
    fn settings(
        &self,
        out: &mut String,
        table: &mut dyn Table,
        path: &str,
        mut headed: bool,
        nodes: &mut &[String],
    ) -> fmt::Result {
        let (mut defaults, mut nested) = (table.defaults(), String::new());
        for ((row, place), usual) in entries(table).zip(defaults.fields()) {
            let inner = [path, ".", row.key].concat();
            match place {
                FieldRef::Table(table) => self.settings(&mut nested, table, &inner, false, nodes)?,
                FieldRef::List(list, kind) => {
                    let (items, mut names) = (list.items(), &[][..]);
                    if let ListKind::OnePerDeclaredNode(_) = kind {
                        (*nodes, names) = nodes.split_at(nodes.len() - items.len());
                    }
                    for (nth, item) in items.into_iter().enumerate() {
                        match kind {
                            ListKind::Optional => writeln!(nested, "\n[{inner}]")?,
                            ListKind::UpTo(_) => writeln!(nested, "\n[[{inner}]]")?,
                            ListKind::OnePerDeclaredNode(_) => {
                                writeln!(nested, "\n[[{inner}]]\nname = {}", text(&names[nth]))?;
                            }
                        }
                        self.settings(&mut nested, item, &inner, true, nodes)?;
                    }
                }
                value => {
                    let value = self.value(value);
                    if row.when_in_lab_file != WhenInLabFile::IfChanged || value != self.value(usual) {
                        if !core::mem::replace(&mut headed, true) {
                            writeln!(out, "\n[{path}]")?;
                        }
                        writeln!(out, "{} = {value}", row.key)?;
                    }
                }
            }
        }
        out.write_str(&nested)
    }

    fn value(&self, place: FieldRef<'_>) -> String {
        match place {
            FieldRef::Switch(on) => on.to_string(),
            FieldRef::Choice(choice) => text(choice.option_names[choice.selected_index]),
            FieldRef::OptionalPeriod(None) | FieldRef::OptionalNumber(None, ..) => text("never"),
            FieldRef::OptionalNode(None) => text(""),
            FieldRef::Period(span) | FieldRef::OptionalPeriod(Some(span)) | FieldRef::Duration(span, _) => {
                length(*span)
            }
            FieldRef::Range((low, high)) => range(*low, *high),
            FieldRef::Latency(latency) => latency_text(*latency),
            FieldRef::Share(share) => share_text(*share),
            FieldRef::Drift(ppm) => format!("\"{ppm}ppm\""),
            FieldRef::Number(number, ..) | FieldRef::OptionalNumber(Some(number), ..) | FieldRef::NodeCount(number) => {
                number.to_string()
            }
            FieldRef::Number64(number, _) => number.to_string(),
            FieldRef::Numbers(numbers, _) => list(&*numbers),
            FieldRef::Lines(lines, _) => list(lines.iter().map(|line| text(line))),
            FieldRef::Name(name) => text(name),
            FieldRef::Node(id) | FieldRef::OptionalNode(Some(id)) => self.process(*id),
            FieldRef::Nodes(ids) => self.processes(ids),
            FieldRef::Custom(custom) => match &custom.to_key_values()[..] {
                [("", one)] => text(one),
                several => table(several.iter().map(|(key, value)| (*key, text(value))).collect::<Vec<_>>()),
            },
            FieldRef::Table(_) | FieldRef::List(..) => unreachable!("they have headers of their own"),
        }
    }

    fn scheduled(&self, out: &mut String, scheduled: &Scheduled) -> fmt::Result {
        writeln!(out, "\n[[at]]\ntime = {}", moment(scheduled.at))?;
        if scheduled.by == By::Reader {
            writeln!(out, "by = \"reader\"")?;
        }
        writeln!(out, "do = {{ {} }}", self.action(&scheduled.action))
    }

    /// An action as one key with its value.
    fn action(&self, action: &Action<Op>) -> String {
        let target = |target: &Target| self.target(target);
        let pair = |a: &Target, b: &Target| list([target(a), target(b)]);
        let one_way = |both: bool| if both { "" } else { "_one_way" };
        match action {
            Action::Partition { groups } => format!("partition = {}", self.groups(groups)),
            Action::PartitionOneWay { groups } => format!("partition_one_way = {}", self.groups(groups)),
            Action::Isolate(who) => format!("isolate = {}", target(who)),
            Action::Cut { from, to, both } => format!("cut{} = {}", one_way(*both), pair(from, to)),
            Action::Heal { from, to, both } => format!("heal{} = {}", one_way(*both), pair(from, to)),
            Action::HealAll => "heal_all = true".to_owned(),
            Action::Shape { from, to, both, change } => {
                let mut keys = self.ends(from.as_ref(), to.as_ref());
                keys.extend(both.then(|| ("both", true.to_string())));
                keys.extend(change.iter().flat_map(change_keys));
                format!("{} = {}", if change.is_some() { "shape" } else { "unshape" }, table(keys))
            }
            Action::DropMessage(pick) => format!("drop_message = {}", table(self.pick(pick))),
            Action::DuplicateMessage(pick) => format!("duplicate_message = {}", table(self.pick(pick))),
            Action::DelayMessage { pick, by } => {
                let mut keys = self.pick(pick);
                keys.push(("by", length(*by)));
                format!("delay_message = {}", table(keys))
            }
            Action::Crash(who) => format!("crash = {}", target(who)),
            Action::CrashTorn { who, kept } => {
                format!("crash_torn = {}", table([("node", target(who)), ("kept", kept.to_string())]))
            }
            Action::Restart(who) => format!("restart = {}", target(who)),
            Action::Wipe(who) => format!("wipe = {}", target(who)),
            Action::SetFsync { who, lies: true } => format!("fsync_lies = {}", target(who)),
            Action::SetFsync { who, lies: false } => format!("fsync_works = {}", target(who)),
            Action::Pause(who) => format!("pause = {}", target(who)),
            Action::Resume(who) => format!("resume = {}", target(who)),
            Action::Slow { who, times } => {
                format!("slow = {}", table([("node", target(who)), ("times", times.to_string())]))
            }
            Action::SetClock { who, change } => {
                let change = match change {
                    ClockChange::Step(us) => {
                        let sign = if *us < 0 { "-" } else { "" };
                        ("step", format!("\"{sign}{}\"", SpanDisplay(Span(us.unsigned_abs()))))
                    }
                    ClockChange::Drift(ppm) => ("drift", format!("\"{ppm}ppm\"")),
                };
                format!("clock = {}", table([("node", target(who)), change]))
            }
            Action::Expire { who, timer } => {
                format!("expire = {}", table([("node", target(who)), ("timer", text(timer))]))
            }
            Action::Request { to, op } => self.request(to, op),
        }
    }

    fn request(&self, to: &Target, op: &Op) -> String {
        let mut keys = vec![("client", self.target(to))];
        let word = match op {
            Op::Put { key, value } => {
                keys.extend([("key", text(key)), ("value", text(value))]);
                "write"
            }
            Op::Append { key, value } => {
                keys.extend([("key", text(key)), ("value", text(value))]);
                "append"
            }
            Op::Get { key } => {
                keys.push(("key", text(key)));
                "read"
            }
            Op::Read { key, mode } => {
                keys.extend([("key", text(key)), ("how", text(choice_name(&ReadMode::NAMED, *mode)))]);
                "read"
            }
            Op::Cas { key, expected, value } => {
                keys.push(("key", text(key)));
                keys.extend(expected.as_ref().map(|expected| ("expected", text(expected))));
                keys.push(("value", text(value)));
                "cas"
            }
            Op::Delete { key } => {
                keys.push(("key", text(key)));
                "delete"
            }
            Op::Take { key, count } => {
                keys.extend([("key", text(key)), ("count", count.to_string())]);
                "take"
            }
            Op::Admin(admin) => return self.admin(to, admin),
        };
        format!("{word} = {}", table(keys))
    }

    fn admin(&self, to: &Target, admin: &Admin) -> String {
        let leader = Target::Role { role: "leader".to_owned(), nth: 0 };
        let mut keys = Vec::new();
        if *to != leader {
            keys.push(("ask", self.target(to)));
        }
        let word = match admin {
            Admin::CompactLog => return format!("compact = {}", self.target(to)),
            Admin::TransferLeader(server) => {
                keys.push(("to", self.process(*server)));
                "transfer"
            }
            Admin::AddLearner(server) => {
                keys.push(("server", self.process(*server)));
                "add_learner"
            }
            Admin::AddVoter(server) => {
                keys.push(("server", self.process(*server)));
                "add_voter"
            }
            Admin::Remove(server) => {
                keys.push(("server", self.process(*server)));
                "remove"
            }
            Admin::Reconfigure(voters) => {
                keys.push(("voters", self.processes(voters)));
                "reconfigure"
            }
            Admin::TargetedByRole(about, whom) => {
                let (word, key) = match about {
                    AdminKind::TransferLeader => ("transfer", "to"),
                    AdminKind::AddLearner => ("add_learner", "server"),
                    AdminKind::AddVoter => ("add_voter", "server"),
                    AdminKind::Remove => ("remove", "server"),
                    AdminKind::Reconfigure => ("reconfigure", "voters"),
                };
                let mut named = whom.iter().map(|target| self.target(target));
                keys.push((key, if key == "voters" { list(named) } else { named.next().unwrap_or_default() }));
                word
            }
        };
        format!("{word} = {}", table(keys))
    }

    fn pick(&self, pick: &Pick) -> Vec<(&'static str, String)> {
        match pick {
            Pick::Id(id) => vec![("id", id.0.to_string())],
            Pick::Fitting { kind, from, to, nth } => {
                let mut keys: Vec<_> = kind.iter().map(|kind| ("kind", text(kind))).collect();
                keys.extend(self.ends(from.as_ref(), to.as_ref()));
                keys.extend((*nth > 0).then(|| ("nth", nth.to_string())));
                keys
            }
        }
    }

    fn ends(&self, from: Option<&Target>, to: Option<&Target>) -> Vec<(&'static str, String)> {
        let ends = [("from", from), ("to", to)];
        ends.into_iter().filter_map(|(key, end)| Some((key, self.target(end?)))).collect()
    }

    fn groups(&self, groups: &[Vec<Target>]) -> String {
        list(groups.iter().map(|group| list(group.iter().map(|target| self.target(target)))))
    }

    fn target(&self, target: &Target) -> String {
        match target {
            Target::Process(id) => self.process(*id),
            Target::Role { role, nth: 0 } => text(role),
            Target::Role { role, nth } => text(&format!("{role}:{nth}")),
        }
    }

    fn processes(&self, ids: &[ProcessId]) -> String {
        list(ids.iter().map(|id| self.process(*id)))
    }

    fn process(&self, id: ProcessId) -> String {
        let clients = self.scenario.clients.iter().map(|client| &client.name);
        let name = self.scenario.nodes.iter().chain(clients).nth(id.index());
        text(name.expect("a scenario that can be run names only processes that it has"))
    }
}

fn change_keys(change: &Change) -> Vec<(&'static str, String)> {
    let mut keys: Vec<_> = change.latency.map(|latency| ("latency", latency_text(latency))).into_iter().collect();
    let shares = [("loss", change.loss), ("duplication", change.duplication), ("reordering", change.reordering)];
    keys.extend(shares.into_iter().filter_map(|(key, share)| Some((key, share_text(share?)))));
    keys
}

fn latency_text(latency: Latency) -> String {
    match latency {
        Latency::Fixed(span) => length(span),
        Latency::Uniform(low, high) => range(low, high),
        Latency::LongTail { usual, most } => table([("usual", length(usual)), ("most", length(most))]),
    }
}

fn share_text(share: Share) -> String {
    text(&(format_percent_number(share) + "%"))
}

fn deed_word(deed: OpKind) -> &'static str {
    match deed {
        OpKind::Put => "put",
        OpKind::Get => "get",
        OpKind::Append => "append",
        OpKind::Cas => "cas",
        OpKind::Delete => "delete",
        OpKind::Take => "take",
    }
}

fn moment(at: Time) -> String {
    length(Span(at.0))
}

fn length(span: Span) -> String {
    format!("\"{}\"", SpanDisplay(span))
}

fn range(low: Span, high: Span) -> String {
    format!("\"{}..{}\"", SpanDisplay(low), SpanDisplay(high))
}

fn list<T: Display>(items: impl IntoIterator<Item = T>) -> String {
    let items: Vec<String> = items.into_iter().map(|item| item.to_string()).collect();
    format!("[{}]", items.join(", "))
}

fn table(keys: impl IntoIterator<Item = (&'static str, String)>) -> String {
    let keys: Vec<String> = keys.into_iter().map(|(key, value)| format!("{key} = {value}")).collect();
    if keys.is_empty() { "{}".to_owned() } else { format!("{{ {} }}", keys.join(", ")) }
}

/// A string in TOML's double quotes.
fn text(value: &str) -> String {
    let mut quoted = String::from('"');
    for c in value.chars() {
        match c {
            '"' | '\\' => quoted.extend(['\\', c]),
            '\n' => quoted.push_str("\\n"),
            c if c.is_control() => quoted.push_str(&format!("\\u{:04X}", u32::from(c))),
            c => quoted.push(c),
        }
    }
    quoted.push('"');
    quoted
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lengths_are_written_as_one_would() {
        for (us, written) in [
            (0, "0ms"),
            (250, "250us"),
            (15_000, "15ms"),
            (12_500, "12.5ms"),
            (1_000_000, "1s"),
            (3_600_000, "3.6s"),
            (3_600_123, "3600.123ms"),
            (600_000_000, "600s"),
        ] {
            assert_eq!(SpanDisplay(Span(us)).to_string(), written);
            assert_eq!(written.parse(), Ok(Span(us)), "and reads back");
        }
        assert_eq!(share_text(Share(20_000)), "\"2%\"");
        assert_eq!(share_text(Share(501)), "\"0.0501%\"");
    }
}
