//! From what an author wrote in a `lab` block to a lab that can be run, every name looked up.

use core::ops::Range;

use check::predicate::Name;
use check::{Goal, Predicate};
use model::Op;
use model::chunks::AnyConfig as _;
use model::op::{Admin, AdminKind};
use model::scenario::{ClientConfig, Scheduled, ValidationError};
use registry::{ProtocolConfig, Scenario};
use serde::Deserialize as _;
use sim::{Action, By, Change, ClockChange, MsgId, Network, Pick, ProcessId, Span, Target, Time};
use toml::Spanned;
use toml::de::{DeTable, DeValue, Deserializer};

use super::lesson_text::Told;
use super::names::{self, process};
use super::prevented;
use super::settings::Reader;
use super::spec::{
    AtSpec, BySpec, CasSpec, ChallengeSpec, ClaimSpec, ClientsSpec, ClockSpec, DelaySpec, DeleteSpec, DoSpec, EndsSpec,
    GoalSpec, LabSpec, LatencyText, NetworkSpec, PickSpec, PromiseSpec, ReadSpec, ReconfigureSpec, ServerSpec,
    ShareText, TakeSpec, TransferSpec, WriteSpec,
};
use super::toml_text::TomlText;
use crate::course::{Prevented, SolutionWhy};
use crate::problem::{Problems, near, suggest};
use labs::{Attack, Challenge, Claim, Lab, NamedGoal};

/// How much slower than life a lab may play at first; 0 is five times faster.
const SLOWED: [u32; 5] = [0, 1, 5, 20, 100];

/// A lab as a block describes it, with its claims; captions and hints are still as the author wrote them.
pub(crate) struct Built {
    pub(crate) lab: Lab,
    pub(crate) claims: Vec<Claim>,
    /// Its one idea, as the author wrote it.
    pub(crate) point: Option<Spanned<String>>,
    /// What its model leaves out, as the author wrote it.
    pub(crate) leaves_out: Option<Spanned<String>>,
    /// What it says of its run in the lesson's words.
    pub(crate) told: Told,
    /// Whether its challenge is as it is by the luck of its seed.
    pub(crate) by_luck: bool,
    pub(crate) solution_why: Option<SolutionWhy>,
    pub(crate) prevented: Option<Prevented>,
}

/// The keys that a lesson's lab may leave out.
const DEFAULTS: &str = "seed = 1\nuntil = '10s'\nposter = '0s'";
const REQUIRED: [&str; 5] = ["id", "title", "caption", "protocol", "nodes"];

/// Builds a lab. What is wrong goes to `problems`; `None` if it can't be built at all.
pub(crate) fn lab(toml: TomlText<'_>, problems: &mut Problems<'_>) -> Option<Built> {
    lab_with_defaults(toml, DEFAULTS, problems)
}

/// The same, where the keys of `defaults` may be left out.
pub(crate) fn lab_with_defaults(toml: TomlText<'_>, defaults: &str, problems: &mut Problems<'_>) -> Option<Built> {
    if let Ok(parsed) = parse(toml.text, defaults) {
        return build(parsed, toml, defaults, true, problems);
    }
    let required: Vec<&str> = REQUIRED.into_iter().filter(|key| !defaults.contains(key)).collect();
    let repaired = toml.repair(&required, problems, |text| parse(text, defaults).map(drop))?;
    // The rest is checked too, unless it would look wrong without what was taken out.
    let needed = ["clients", "name", "until", "challenge", "reach", "keep"];
    if !repaired.removed.iter().any(|key| needed.contains(&key.as_str())) {
        let toml = TomlText { text: &repaired.text, ..toml };
        build(parse(toml.text, defaults).ok()?, toml, defaults, false, problems);
    }
    None
}

/// A lab block with the protocols' tables set aside.
struct Parsed<'a> {
    spec: LabSpec,
    tables: Vec<(&'static str, Spanned<DeValue<'a>>)>,
    names_clients: bool,
}

fn parse<'a>(text: &'a str, defaults: &'a str) -> Result<Parsed<'a>, toml::de::Error> {
    let mut document = DeTable::parse(text)?;
    for (key, value) in DeTable::parse(defaults).expect("the defaults are TOML").into_inner() {
        document.get_mut().entry(key).or_insert(value);
    }
    let take = |name: &&'static str| Some((*name, document.get_mut().remove(*name)?));
    let tables = ProtocolConfig::NAMES.iter().filter_map(take).collect();
    let names_clients = document.get_ref().contains_key("clients");
    Ok(Parsed { spec: LabSpec::deserialize(Deserializer::from(document))?, tables, names_clients })
}

/// `sound` is false if statements were taken out of the block, so that its scenario is not worth validating.
fn build(
    Parsed { mut spec, tables, names_clients }: Parsed<'_>,
    toml: TomlText<'_>,
    defaults: &str,
    mut sound: bool,
    problems: &mut Problems<'_>,
) -> Option<Built> {
    let (own, mut lines) = (spec.protocol.0.name(), Vec::new());
    for (name, given) in tables {
        if name == own {
            let mut reader = Reader { toml, nodes: &mut spec.nodes, lines: &mut lines, problems };
            sound &= reader.table(spec.protocol.0.settings()?, &given, own, &[]).is_some();
        } else {
            let problem = format!("[{name}] has the settings of another protocol than this lab's");
            problems.add(toml.line(&given.span()), problem, format!("write [{own}], or change `protocol`"));
            sound = false;
        }
    }
    let default_client = spec.protocol.0.assign_default_roles(spec.nodes.len()).filter(|_| !names_clients);
    let clients = match &spec.clients {
        _ if let Some(client) = &default_client => vec![client.name.clone()],
        ClientsSpec::Count(count) => (1..=*count).map(|n| format!("c{n}")).collect(),
        ClientsSpec::Each(each) => each.iter().map(|client| client.get_ref().name.clone()).collect(),
    };
    let mut builder = Builder {
        names: Names { nodes: spec.nodes.clone(), clients },
        roles: spec.protocol.0.roles(),
        until: Time(spec.until.0.0),
        toml,
        defaults,
        problems,
        sound,
    };
    builder.lab(spec, lines, default_client)
}

/// What is done to a lab by one `do`, written as in its own block.
pub(crate) fn act(toml: TomlText<'_>, scenario: &Scenario, problems: &mut Problems<'_>) -> Option<Action<Op>> {
    let spec: DoSpec = toml.parse(problems)?;
    builder_for(scenario, toml, problems).action(&spec, &(0..0))
}

/// Timed actions for a scenario, written as a lab's `at`.
pub(crate) fn script(
    spec: &[AtSpec],
    toml: TomlText<'_>,
    scenario: &Scenario,
    problems: &mut Problems<'_>,
) -> Vec<Scheduled> {
    builder_for(scenario, toml, problems).script(spec, By::Lesson).0
}

fn builder_for<'a, 'p, 'f>(
    scenario: &Scenario,
    toml: TomlText<'a>,
    problems: &'p mut Problems<'f>,
) -> Builder<'a, 'p, 'f> {
    let clients = scenario.clients.iter().map(|client| client.name.clone()).collect();
    Builder {
        names: Names { nodes: scenario.nodes.clone(), clients },
        roles: scenario.protocol.roles(),
        until: scenario.until,
        toml,
        defaults: "",
        problems,
        sound: true,
    }
}

/// Whom an author can name.
struct Names {
    nodes: Vec<String>,
    clients: Vec<String>,
}

struct Builder<'a, 'p, 'f> {
    names: Names,
    /// The parts that nodes can play.
    roles: &'static [&'static str],
    until: Time,
    toml: TomlText<'a>,
    defaults: &'a str,
    problems: &'p mut Problems<'f>,
    /// Whether all names and times so far were good, so that the scenario is worth validating.
    sound: bool,
}

impl Builder<'_, '_, '_> {
    /// `lines` has the line of each of the protocol's settings, by its path.
    fn lab(
        &mut self,
        mut spec: LabSpec,
        mut lines: Vec<(String, usize)>,
        default_client: Option<ClientConfig>,
    ) -> Option<Built> {
        let mut told = Told::of(&mut spec);
        check_id(spec.id.get_ref(), self.toml.line(&spec.id.span()), self.problems);
        let poster = self.moment(spec.poster.get_ref().0, &spec.poster.span(), "the poster");
        if !SLOWED.contains(spec.slowed.get_ref()) {
            self.wrong(
                &spec.slowed.span(),
                format!("`slowed` can't be {}", spec.slowed.get_ref()),
                "choose from 1, 5, 20, 100, or 0 for five times faster than life",
            );
        }
        if spec.caption.get_ref().trim().is_empty() {
            self.wrong(&spec.caption.span(), "the caption is empty", "say what the reader should see");
        }
        let (script, script_lines) = self.script(&spec.at, By::Lesson);
        let client_lines: Vec<usize> = match &spec.clients {
            ClientsSpec::Count(_) => Vec::new(),
            ClientsSpec::Each(each) => each.iter().map(|client| self.toml.line(&client.span())).collect(),
        };
        let (network, link_lines) = self.network(&spec.network);
        let scenario = Scenario {
            protocol: spec.protocol.0,
            nodes: spec.nodes,
            clients: default_client.map_or_else(|| self.clients(&spec.clients), |client| vec![client]),
            seed: spec.seed,
            network,
            script,
            until: self.until,
        };
        let claims = claims(&spec.claim, &self.names, self.until, self.toml, self.problems);
        let mut spec_challenge = spec.challenge;
        let prevented = spec_challenge.as_mut().and_then(|challenge| challenge.prevented.take());
        let by_luck = spec_challenge.as_ref().is_some_and(|challenge| challenge.by_luck);
        let claimed = spec_challenge.as_ref().filter(|it| !it.why.is_empty() || !it.because.is_empty());
        let solution_why = claimed.map(|it| SolutionWhy { headline: it.why.clone(), because: it.because.clone() });
        let goal_lines: Vec<usize> = spec_challenge.iter().flat_map(|challenge| self.goal_lines(challenge)).collect();
        let challenge = spec_challenge.map(|challenge| self.challenge(challenge));
        if self.sound
            && let Err(invalid) = scenario.validate()
        {
            for (list, each) in [("script", script_lines), ("clients", client_lines), ("network.links", link_lines)] {
                lines.extend(each.into_iter().enumerate().map(|(nth, line)| (format!("{list}[{nth}]"), line)));
            }
            let line = self.line_of(&invalid, &lines);
            self.problems.add(line, format!("this lab can't be run: {invalid}"), "");
            return None;
        }
        let lab = Lab {
            id: spec.id.into_inner(),
            title: spec.title,
            number: String::new(),
            caption: spec.caption.into_inner(),
            scenario,
            poster,
            size: spec.size,
            panels: spec.panels,
            controls: spec.controls,
            slowed: spec.slowed.into_inner(),
            challenge,
        };
        if self.sound
            && let Some(Err(invalid)) = lab.solved().map(|solved| solved.validate())
        {
            let line = self.toml.line_of_key("challenge.solution");
            self.problems.add(line, format!("the solution can't be run: {invalid}"), "");
            return None;
        }
        if !self.sound {
            return None;
        }
        let mut changed = lab.scenario.clone();
        for (key, value) in lab.challenge.iter().flat_map(|challenge| &challenge.settings) {
            if let Err(refusal) = model::dials::set(&mut changed, key, value) {
                self.problems.add(self.toml.line_of_key("challenge.settings"), refusal.0, "");
            }
        }
        names::check(&lab.scenario, claims.iter().map(|claim| (claim.line, &claim.that)), self.problems);
        let solution = lab.challenge.iter().flat_map(|challenge| &challenge.solution);
        let steps = script_lines.into_iter().zip(&lab.scenario.script);
        let steps = steps.chain(solution.map(|step| (self.toml.line_of_key("challenge.solution"), step)));
        names::check_settings(&lab.scenario, steps, self.problems);
        if let (Some(challenge), Some(solved)) = (&lab.challenge, lab.solved()) {
            let goals = challenge.goals.iter().map(|named| named.goal.predicate());
            names::check(&solved, goal_lines.into_iter().zip(goals), self.problems);
        }
        told.attack = self.attack(spec.attack, spec.promise, &lab.scenario);
        let prevented = prevented.and_then(|spec| {
            prevented::prevented(
                self.toml,
                &spec,
                &lab,
                |toml, problems| Some(lab_with_defaults(toml, self.defaults, problems)?.lab),
                self.problems,
            )
        });
        Some(Built {
            lab,
            claims,
            point: spec.point,
            leaves_out: spec.leaves_out,
            told,
            by_luck,
            solution_why,
            prevented,
        })
    }

    fn attack(&mut self, button: Option<Spanned<bool>>, promise: Option<PromiseSpec>, lab: &Scenario) -> Attack {
        if let Some(off) = button.filter(|button| !button.get_ref()) {
            if promise.is_some() {
                self.wrong(&off.span(), "with `attack = false`, nothing checks the promise", "remove one of the two");
            }
            return Attack::Off;
        }
        let Some(promise) = promise else { return Attack::Invariants };
        if let Some(that) = &promise.that {
            self.names.check(that.get_ref(), self.toml.line(&that.span()), self.problems);
        }
        let mut requests = Vec::new();
        for spec in &promise.requests {
            match self.action(spec.get_ref(), &spec.span()) {
                Some(Action::Request { to, op }) if op.key().is_some() => requests.push(Action::Request { to, op }),
                Some(_) => {
                    self.wrong(&spec.span(), "this isn't a client's request", "use one such as `write` or `read`");
                }
                None => {}
            }
        }
        Attack::Promise(labs::attack::to_text(&promise.read(requests, self.toml, lab, self.problems)))
    }

    fn clients(&mut self, spec: &ClientsSpec) -> Vec<ClientConfig> {
        match spec {
            ClientsSpec::Count(count) => (1..=*count).map(|n| ClientConfig::idle(format!("c{n}"))).collect(),
            ClientsSpec::Each(each) => each
                .iter()
                .map(Spanned::get_ref)
                .map(|client| ClientConfig {
                    name: client.name.clone(),
                    linked_servers: self.nodes(&client.near),
                    op_interval: client.write_every.map(|every| every.0),
                    op_kinds: client.does.clone(),
                    timeout: client.timeout.0,
                })
                .collect(),
        }
    }

    /// The network, with the line of each direction of a link that is different.
    fn network(&mut self, spec: &NetworkSpec) -> (Network, Vec<usize>) {
        let mut network = Network::default();
        let quality = &mut network.quality;
        quality.latency = spec.latency.map_or(quality.latency, |latency| latency.0);
        for (share, text) in [
            (&mut quality.loss, spec.loss),
            (&mut quality.duplication, spec.duplication),
            (&mut quality.reordering, spec.reordering),
        ] {
            *share = text.map_or(*share, |text| text.0);
        }
        let mut lines = Vec::new();
        for link in &spec.link {
            let (span, link) = (link.span(), link.get_ref());
            let (Some(from), Some(to)) = (self.process(&link.from, &span), self.process(&link.to, &span)) else {
                continue;
            };
            let change = change(link.latency, [link.loss, link.duplication, link.reordering]);
            network.links.push((from, to, change));
            if link.both {
                network.links.push((to, from, change));
            }
            lines.resize(network.links.len(), self.toml.line(&span));
        }
        (network, lines)
    }

    /// The timed actions in order of time, with the line of each.
    fn script(&mut self, spec: &[AtSpec], by: By) -> (Vec<Scheduled>, Vec<usize>) {
        let mut script: Vec<(Scheduled, usize)> = Vec::new();
        for step in spec {
            let at = self.moment(step.time.get_ref().0, &step.time.span(), "this action");
            if let (By::Reader, Some(given)) = (by, &step.by) {
                self.wrong(&given.span(), "a solution is what the reader does", "leave out `by`");
            }
            let by = match step.by.as_ref().map(Spanned::get_ref) {
                None => by,
                Some(BySpec::Lesson) => By::Lesson,
                Some(BySpec::Reader) => By::Reader,
            };
            let span = step.act.span();
            if let Some(action) = self.action(step.act.get_ref(), &span) {
                script.push((Scheduled { at, by, action }, self.toml.line(&span)));
            }
        }
        script.sort_by_key(|(step, _)| step.at);
        script.into_iter().unzip()
    }

    fn action(&mut self, act: &DoSpec, span: &Range<usize>) -> Option<Action<Op>> {
        Some(match act {
            DoSpec::Partition(groups) => Action::Partition { groups: self.groups(groups, span)? },
            DoSpec::PartitionOneWay(groups) => Action::PartitionOneWay { groups: self.groups(groups, span)? },
            DoSpec::Isolate(who) => Action::Isolate(self.target(who, span)?),
            DoSpec::Cut(ends) => {
                let (from, to) = self.ends(ends, span)?;
                Action::Cut { from, to, both: true }
            }
            DoSpec::CutOneWay(ends) => {
                let (from, to) = self.ends(ends, span)?;
                Action::Cut { from, to, both: false }
            }
            DoSpec::Heal(ends) => {
                let (from, to) = self.ends(ends, span)?;
                Action::Heal { from, to, both: true }
            }
            DoSpec::HealOneWay(ends) => {
                let (from, to) = self.ends(ends, span)?;
                Action::Heal { from, to, both: false }
            }
            DoSpec::HealAll(true) => Action::HealAll,
            DoSpec::HealAll(false) => {
                self.wrong(span, "`heal_all = false` does nothing", "write `heal_all = true` or leave it out");
                return None;
            }
            DoSpec::Shape(shape) => {
                let change = change(shape.latency, [shape.loss, shape.duplication, shape.reordering]);
                if change == Change::default() {
                    let help = "give `latency`, `loss`, `duplication` or `reordering`, or write `unshape`";
                    self.wrong(span, "this shape changes nothing", help);
                    return None;
                }
                let ends = EndsSpec { from: shape.from.clone(), to: shape.to.clone(), both: shape.both };
                self.shape(&ends, Some(change), span)?
            }
            DoSpec::Unshape(ends) => self.shape(ends, None, span)?,
            DoSpec::DropMessage(pick) => Action::DropMessage(self.pick(pick, span)?),
            DoSpec::DuplicateMessage(pick) => Action::DuplicateMessage(self.pick(pick, span)?),
            DoSpec::DelayMessage(DelaySpec { id, kind, from, to, nth, by }) => {
                let (kind, from, to) = (kind.clone(), from.clone(), to.clone());
                let pick = self.pick(&PickSpec { id: *id, kind, from, to, nth: *nth }, span)?;
                Action::DelayMessage { pick, by: by.0 }
            }
            DoSpec::Crash(who) => Action::Crash(self.target(who, span)?),
            DoSpec::CrashTorn(torn) => Action::CrashTorn { who: self.target(&torn.node, span)?, kept: torn.kept },
            DoSpec::Restart(who) => Action::Restart(self.target(who, span)?),
            DoSpec::Wipe(who) => Action::Wipe(self.target(who, span)?),
            DoSpec::FsyncLies(who) => Action::SetFsync { who: self.target(who, span)?, lies: true },
            DoSpec::FsyncWorks(who) => Action::SetFsync { who: self.target(who, span)?, lies: false },
            DoSpec::Pause(who) => Action::Pause(self.target(who, span)?),
            DoSpec::Resume(who) => Action::Resume(self.target(who, span)?),
            DoSpec::Slow(slow) => Action::Slow { who: self.target(&slow.node, span)?, times: slow.times },
            DoSpec::Clock(clock) => self.clock(clock, span)?,
            DoSpec::Expire(expire) => {
                Action::Expire { who: self.target(&expire.node, span)?, timer: expire.timer.clone() }
            }
            DoSpec::Write(WriteSpec { client, key, value }) => {
                self.ask(client, Op::Put { key: key.clone(), value: value.clone() }, span)?
            }
            DoSpec::Append(WriteSpec { client, key, value }) => {
                self.ask(client, Op::Append { key: key.clone(), value: value.clone() }, span)?
            }
            DoSpec::Cas(CasSpec { client, key, expected, value }) => {
                let (expected, value) = (expected.clone(), value.clone());
                self.ask(client, Op::Cas { key: key.clone(), expected, value }, span)?
            }
            DoSpec::Read(ReadSpec { client, key, how: None }) => {
                self.ask(client, Op::Get { key: key.clone() }, span)?
            }
            DoSpec::Read(ReadSpec { client, key, how: Some(how) }) => {
                self.ask(client, Op::Read { key: key.clone(), mode: *how }, span)?
            }
            DoSpec::Delete(DeleteSpec { client, key }) => self.ask(client, Op::Delete { key: key.clone() }, span)?,
            DoSpec::Take(TakeSpec { client, key, count }) => {
                self.ask(client, Op::Take { key: key.clone(), count: *count }, span)?
            }
            DoSpec::Transfer(TransferSpec { ask, to }) => self.change(ask, AdminKind::TransferLeader, [to], span)?,
            DoSpec::AddLearner(ServerSpec { ask, server }) => {
                self.change(ask, AdminKind::AddLearner, [server], span)?
            }
            DoSpec::AddVoter(ServerSpec { ask, server }) => self.change(ask, AdminKind::AddVoter, [server], span)?,
            DoSpec::Remove(ServerSpec { ask, server }) => self.change(ask, AdminKind::Remove, [server], span)?,
            DoSpec::Reconfigure(ReconfigureSpec { ask, voters }) => {
                self.change(ask, AdminKind::Reconfigure, voters, span)?
            }
            DoSpec::Compact(who) => self.operate(who, Admin::CompactLog, span)?,
        })
    }

    /// A client is asked for what concerns keys.
    fn ask(&mut self, client: &str, op: Op, span: &Range<usize>) -> Option<Action<Op>> {
        Some(Action::Request { to: self.client(client, span)?.into(), op })
    }

    /// A server is asked for what an operator wants of it.
    fn operate(&mut self, server: &str, admin: Admin, span: &Range<usize>) -> Option<Action<Op>> {
        Some(Action::Request { to: self.target(server, span)?, op: Op::Admin(admin) })
    }

    /// A server is asked for something about servers. Who is named outright is known before the run.
    fn change<'n>(
        &mut self,
        ask: &str,
        about: AdminKind,
        whom: impl IntoIterator<Item = &'n String>,
        span: &Range<usize>,
    ) -> Option<Action<Op>> {
        let mut server = |name: &String| match self.names.clients.contains(name) {
            true => self.node(name, span).map(Target::Process),
            false => self.target(name, span),
        };
        let whom: Vec<Target> = whom.into_iter().map(&mut server).collect::<Option<_>>()?;
        let id = |target: &Target| if let Target::Process(id) = target { Some(*id) } else { None };
        let known: Option<Vec<ProcessId>> = whom.iter().map(id).collect();
        let admin = match (about, known) {
            // As it is written, and twice if it is: that is for the scenario's validation to refuse.
            (AdminKind::Reconfigure, Some(voters)) => Admin::Reconfigure(voters),
            (about, Some(servers)) => about.to_command(servers)?,
            (about, None) => Admin::TargetedByRole(about, whom),
        };
        self.operate(ask, admin, span)
    }

    fn groups(&mut self, groups: &[Vec<String>], span: &Range<usize>) -> Option<Vec<Vec<Target>>> {
        if groups.len() < 2 {
            self.wrong(span, "a partition needs two sides at least", "write each side in brackets of its own");
            return None;
        }
        let side = |group: &Vec<String>| group.iter().map(|name| self.target(name, span)).collect();
        groups.iter().map(side).collect()
    }

    fn shape(&mut self, ends: &EndsSpec, change: Option<Change>, span: &Range<usize>) -> Option<Action<Op>> {
        let (from, to) = self.any_ends(ends.from.as_ref(), ends.to.as_ref(), span)?;
        Some(Action::Shape { from, to, both: ends.both, change })
    }

    fn pick(&mut self, pick: &PickSpec, span: &Range<usize>) -> Option<Pick> {
        let PickSpec { id, kind, from, to, nth } = pick;
        let Some(id) = id else {
            let (from, to) = self.any_ends(from.as_ref(), to.as_ref(), span)?;
            return Some(Pick::Fitting { kind: kind.clone(), from, to, nth: nth.unwrap_or(0) });
        };
        if kind.is_some() || from.is_some() || to.is_some() || nth.is_some() {
            self.wrong(span, "a message's number says all", "leave out either `id` or the rest");
            return None;
        }
        Some(Pick::Id(MsgId(*id)))
    }

    fn clock(&mut self, clock: &ClockSpec, span: &Range<usize>) -> Option<Action<Op>> {
        let who = self.target(&clock.node, span)?;
        let change = match (clock.step, clock.drift) {
            (Some(step), None) => ClockChange::Step(step.0),
            (None, Some(drift)) => ClockChange::Drift(drift.0),
            _ => {
                self.wrong(span, "a clock either jumps or drifts", "give it one of `step` and `drift`");
                return None;
            }
        };
        Some(Action::SetClock { who, change })
    }

    /// Two ends of which each may be anybody.
    fn any_ends(
        &mut self,
        from: Option<&String>,
        to: Option<&String>,
        span: &Range<usize>,
    ) -> Option<(Option<Target>, Option<Target>)> {
        let mut end = |name: Option<&String>| match name {
            Some(name) => self.target(name, span).map(Some),
            None => Some(None),
        };
        let (from, to) = (end(from), end(to));
        Some((from?, to?))
    }

    fn ends(&mut self, [from, to]: &[String; 2], span: &Range<usize>) -> Option<(Target, Target)> {
        let (from, to) = (self.target(from, span), self.target(to, span));
        let (from, to) = (from?, to?);
        if from == to {
            self.wrong(span, "both ends of this link are the same node", "name two");
            return None;
        }
        Some((from, to))
    }

    /// A node's or client's name, or a role such as `leader` or `follower:1`.
    fn target(&mut self, name: &str, span: &Range<usize>) -> Option<Target> {
        if let Some(id) = self.names.find(name) {
            return Some(Target::Process(id));
        }
        let (role, nth) = name.split_once(':').unwrap_or((name, "0"));
        if let (true, Ok(nth)) = (self.roles.contains(&role), nth.parse()) {
            return Some(Target::Role { role: role.to_owned(), nth });
        }
        let all = self.names.nodes.iter().chain(&self.names.clients).map(String::as_str);
        let (is_misspelt, known) = (near(name, all.clone()).is_some(), self.names.help(name, all));
        let help = match (near(role, self.roles.iter().copied()), self.roles) {
            (Some(meant), _) => format!("did you mean `{}`?", name.replacen(role, meant, 1)),
            (None, [first, second, ..] | [first @ second]) if !is_misspelt => {
                format!("{known}, or a role such as {first} or {second}:1")
            }
            (None, _) => known,
        };
        self.wrong(span, format!("there is no node `{name}` in this lab"), help);
        None
    }

    fn node(&mut self, name: &str, span: &Range<usize>) -> Option<ProcessId> {
        let found = self.names.nodes.iter().position(|node| node == name).map(process);
        if found.is_none() {
            let help = self.names.help(name, self.names.nodes.iter().map(String::as_str));
            self.wrong(span, format!("there is no node `{name}` in this lab"), help);
        }
        found
    }

    fn nodes(&mut self, names: &[Spanned<String>]) -> Vec<ProcessId> {
        names.iter().filter_map(|name| self.node(name.get_ref(), &name.span())).collect()
    }

    /// A node or a client by its name; roles are not known before the run.
    fn process(&mut self, name: &str, span: &Range<usize>) -> Option<ProcessId> {
        let found = self.names.find(name);
        if found.is_none() {
            let all = self.names.nodes.iter().chain(&self.names.clients).map(String::as_str);
            let help = self.names.help(name, all);
            self.wrong(span, format!("there is no node `{name}` in this lab"), help);
        }
        found
    }

    fn client(&mut self, name: &str, span: &Range<usize>) -> Option<ProcessId> {
        let found = self.names.clients.iter().position(|client| client == name);
        if found.is_none() {
            let help = self.names.help(name, self.names.clients.iter().map(String::as_str));
            self.wrong(span, format!("there is no client `{name}` in this lab"), help);
        }
        found.map(|n| process(self.names.nodes.len() + n))
    }

    fn challenge(&mut self, spec: ChallengeSpec) -> Challenge {
        let goal_line = self.toml.line(&spec.goal.span());
        if spec.goals.is_empty() {
            self.wrong(&spec.goal.span(), "the challenge has no goals", "add [[challenge.goals]]");
        }
        let (solution, _) = self.script(&spec.solution, By::Reader);
        let faults = solution.iter().filter(|step| step.action.does_harm()).count();
        if faults > spec.fault_budget as usize {
            let what = format!("the solution spends {faults} faults of a budget of {}", spec.fault_budget);
            self.problems.add(goal_line, what, "raise `fault_budget` or find a cheaper solution");
        }
        if spec.solution.is_empty() && spec.settings.is_empty() {
            self.wrong(&spec.goal.span(), "the challenge has no solution", "add [[challenge.solution]] or `settings`");
        }
        let settings = spec.settings.iter().filter_map(|text| self.challenge_setting(text)).collect();
        let goals = spec.goals.into_iter().filter_map(|goal| self.goal(goal)).collect();
        Challenge {
            goal: spec.goal.into_inner(),
            goals,
            fault_budget: spec.fault_budget,
            hints: spec.hints.into_iter().map(Spanned::into_inner).collect(),
            solution,
            settings,
        }
    }

    /// Reads `KEY = VALUE`.
    fn challenge_setting(&mut self, text: &Spanned<String>) -> Option<(String, String)> {
        let parts = text.get_ref().split_once('=');
        if parts.is_none() {
            self.wrong(&text.span(), "this setting has no value", "write it like \"raft.pre_vote = true\"");
        }
        parts.map(|(key, value)| (key.trim().to_owned(), value.trim().to_owned()))
    }

    /// The line of each goal's predicate.
    fn goal_lines(&self, spec: &ChallengeSpec) -> Vec<usize> {
        let predicate = |goal: &GoalSpec| {
            let (reach, keep) = (goal.reach.as_ref(), goal.keep.as_ref());
            self.toml.line(&reach.or(keep).map_or_else(|| goal.text.span(), Spanned::span))
        };
        spec.goals.iter().map(predicate).collect()
    }

    fn goal(&mut self, spec: GoalSpec) -> Option<NamedGoal> {
        let span = spec.text.span();
        let (goal, at) = match (spec.reach, spec.keep) {
            (Some(reach), None) => (Goal::Reach(reach.get_ref().clone()), reach.span()),
            (None, Some(keep)) => (Goal::Keep(keep.get_ref().clone()), keep.span()),
            _ => {
                self.wrong(&span, "a goal is either to be reached or to be kept", "give it one of `reach` and `keep`");
                return None;
            }
        };
        self.names.check(goal.predicate(), self.toml.line(&at), self.problems);
        Some(NamedGoal { text: spec.text.into_inner(), goal })
    }

    /// A time that has to lie within the run.
    fn moment(&mut self, span: Span, place: &Range<usize>, what: &str) -> Time {
        let at = Time(span.0);
        if at > self.until {
            let problem = format!("{what} is at {at}, after the run's end at {}", self.until);
            self.wrong(place, problem, "choose an earlier time or raise `until`");
        }
        at
    }

    fn wrong(&mut self, span: &Range<usize>, what: impl Into<String>, help: impl Into<String>) {
        self.sound = false;
        self.problems.add(self.toml.line(span), what, help);
    }

    /// The line that a refused scenario's complaint is about. `lines` has those that are known, by their path.
    fn line_of(&self, invalid: &ValidationError, lines: &[(String, usize)]) -> usize {
        let within = |rest: &str| rest.is_empty() || rest.starts_with(['.', '[']);
        if let Some((_, line)) = lines.iter().find(|(path, _)| invalid.path.strip_prefix(path).is_some_and(within)) {
            return *line;
        }
        let key = invalid.path.rsplit('.').next().unwrap_or_default().split('[').next().unwrap_or_default();
        self.toml.line_of_key(key)
    }
}

impl Names {
    fn find(&self, name: &str) -> Option<ProcessId> {
        self.nodes.iter().chain(&self.clients).position(|known| known == name).map(process)
    }

    fn help<'n>(&self, wrong: &str, known: impl Iterator<Item = &'n str>) -> String {
        match suggest(wrong, known) {
            help if help.is_empty() => "it has none".to_owned(),
            help => help,
        }
    }

    /// Checks that a predicate names nodes and clients that exist.
    fn check(&self, predicate: &Predicate, line: usize, problems: &mut Problems<'_>) {
        for name in predicate.names() {
            let (known, name, kind) = match name {
                Name::Node(name) => (&self.nodes, name, "node"),
                Name::Client(name) => (&self.clients, name, "client"),
                // They are looked up once there is a whole lab: see [`names`].
                Name::Key(_) | Name::Row(_) | Name::Promise(_) | Name::Figure(_) => continue,
            };
            if !known.iter().any(|known| known == name) {
                let help = self.help(name, known.iter().map(String::as_str));
                problems.add(line, format!("there is no {kind} `{name}` in this lab"), help);
            }
        }
    }
}

/// Reads claims about a lab that is already built.
pub(crate) fn claims_about(
    lab: &Lab,
    spec: &[ClaimSpec],
    toml: TomlText<'_>,
    problems: &mut Problems<'_>,
) -> Vec<Claim> {
    let names = Names {
        nodes: lab.scenario.nodes.clone(),
        clients: lab.scenario.clients.iter().map(|client| client.name.clone()).collect(),
    };
    let claims = claims(spec, &names, lab.scenario.until, toml, problems);
    names::check(&lab.scenario, claims.iter().map(|claim| (claim.line, &claim.that)), problems);
    claims
}

fn claims(
    spec: &[ClaimSpec],
    names: &Names,
    until: Time,
    toml: TomlText<'_>,
    problems: &mut Problems<'_>,
) -> Vec<Claim> {
    let claim = |claim: &ClaimSpec| {
        let at = Time(claim.at.get_ref().0.0);
        if at > until {
            let what = format!("this claim is about {at}, after the run's end at {until}");
            problems.add(toml.line(&claim.at.span()), what, "choose an earlier time or raise `until`");
        }
        let line = toml.line(&claim.that.span());
        names.check(claim.that.get_ref(), line, problems);
        Claim { at, that: claim.that.get_ref().clone(), by_luck: claim.by_luck, line }
    };
    spec.iter().map(claim).collect()
}

/// Ids are parts of addresses: lower-case words joined by hyphens.
pub(crate) fn check_id(id: &str, line: usize, problems: &mut Problems<'_>) {
    if !is_id(id) {
        problems.add(line, format!("`{id}` can't be an id"), "use lower-case words joined by hyphens");
    }
}

pub(crate) fn is_id(id: &str) -> bool {
    let is_word = |word: &str| word.bytes().all(|byte| byte.is_ascii_lowercase() || byte.is_ascii_digit());
    id.split('-').all(|word| !word.is_empty() && is_word(word))
}

/// What is different on a link. The shares are those of loss, duplication and reordering.
fn change(latency: Option<LatencyText>, shares: [Option<ShareText>; 3]) -> Change {
    let [loss, duplication, reordering] = shares.map(|share| share.map(|text| text.0));
    Change { latency: latency.map(|latency| latency.0), loss, duplication, reordering }
}
