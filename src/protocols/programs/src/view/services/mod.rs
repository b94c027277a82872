//! The services, their queues and their database, with what the trace has recorded at each.

mod history;
mod outages;

use model::view::scene::{
    CallKind, ColumnView, DatabaseView, DeployStep, Instance, LineState, MapLayout, ProgramLine, QueueView, RowView,
    ServicesView,
};
use sim::{ProcessId, Time, Timeline, World};

use self::history::{History, NodeHistory};
use super::sql;
use crate::code::Code;
use crate::journal::ExecutedLine;
use crate::language::{Line, Step, TableStatement};
use crate::server::Service;
use crate::{CallMode, Programs, ProgramsProcess, Role};

/// The most rows in a fan or a fleet.
const INSTANCES_MAX: usize = 5;

/// The layout, the services in it, and the store and the consumer of each queue.
struct Shape {
    layout: MapLayout,
    services: Vec<u8>,
    deployer: Option<u8>,
    queues: Vec<(ProcessId, u8)>,
}

/// Returns `None` unless the services form a chain, a fan or a fleet.
pub(super) fn view(system: &Programs, timeline: &Timeline<Programs>) -> Option<ServicesView> {
    let (code, world) = (&*system.code, timeline.world());
    let shape = shape(code)?;
    let mut history = History::of(system, timeline);
    let mut instances_of = |service: u8| -> Vec<Instance> {
        let nodes = &code.config.service_by_index(service).instance_nodes;
        nodes.iter().map(|id| instance(system, world, &mut history, service, *id)).collect()
    };
    let instances: Vec<Instance> = shape.services.iter().flat_map(|service| instances_of(*service)).collect();
    let deployer = shape.deployer.and_then(|service| instances_of(service).pop());
    let database = code.config.database_node.map(|id| database(code, world, &mut history, id, &instances));
    let queue =
        |&(store, service): &(ProcessId, u8)| QueueView { store, messages: history.messages_for(store, service) };
    let queues = shape.queues.iter().map(queue).collect();
    let deploy_steps =
        shape.deployer.zip(deployer.as_ref()).map(|(service, it)| deploy_steps(code, world, service, it.id));
    Some(ServicesView {
        layout: shape.layout,
        instances,
        deployer,
        deploy_steps: deploy_steps.unwrap_or_default(),
        database,
        queues,
        orders: history.orders,
    })
}

fn shape(code: &Code) -> Option<Shape> {
    let config = &code.config;
    let all = || (0..).take(config.services.len());
    let deploys = |service: &u8| lines_of(code, *service).any(|line| matches!(line.step, Step::Deploy(..)));
    let (deployers, services): (Vec<u8>, Vec<u8>) = all().partition(deploys);
    let instances = |service: &u8| config.service_by_index(*service).instance_nodes.len();
    let (count, deployer) = (services.iter().map(instances).sum::<usize>(), deployers.first().copied());
    if services.first() != Some(&0)
        || count > INSTANCES_MAX
        || deployers.iter().map(instances).sum::<usize>() > 1
        || config.cache_node.is_some()
    {
        return None;
    }
    let (has_queue, has_table) = (config.queue_node.is_some(), !config.initial_order_columns.is_empty());
    if has_table {
        let queues = Vec::new();
        return (services.len() == 1 && !has_queue).then_some(Shape {
            layout: MapLayout::Fleet,
            services,
            deployer,
            queues,
        });
    }
    if count > services.len() || count < 2 {
        return None;
    }
    if services[1..].iter().all(|service| code.may_call(0, *service)) {
        let queues =
            config.database_node.iter().flat_map(|store| services[1..].iter().map(|it| (*store, *it))).collect();
        return (!has_queue && deployer.is_none()).then_some(Shape {
            layout: MapLayout::Fan,
            services,
            deployer,
            queues,
        });
    }
    let hop = |pair: &[u8]| {
        lines_of(code, pair[0]).find_map(|line| match line.step {
            Step::Outbox(to) if to == pair[1] => Some((config.database_node?, to)),
            Step::Send(to, _) if to == pair[1] => Some((config.queue_node?, to)),
            _ => None,
        })
    };
    let queues: Vec<_> = services.windows(2).map(hop).collect::<Option<_>>()?;
    let stores: Vec<_> = queues.iter().map(|(store, _)| Some(*store)).collect();
    let (database, queue) = (config.database_node, config.queue_node);
    let fits = match (database, deployer) {
        (Some(_), None) => stores == [queue] || stores == [database, queue],
        (None, None) => stores.len() <= 2,
        (None, Some(_)) => stores.len() == 1,
        (Some(_), Some(_)) => false,
    };
    fits.then_some(Shape { layout: MapLayout::Chain, services, deployer, queues })
}

/// Returns the lines of all versions of a service.
fn lines_of(code: &Code, service: u8) -> impl Iterator<Item = &Line> {
    let versions = (0..).take(code.config.service_by_index(service).program_versions.len());
    versions.flat_map(move |version| code.program(service, version))
}

fn instance(system: &Programs, world: &World<Programs>, history: &mut History, service: u8, id: ProcessId) -> Instance {
    let (code, config) = (&*system.code, system.code.config.service_by_index(service));
    let version = Service::versions(code, service, super::disk_in(world, id)).0;
    let program = code.program(service, version);
    let past = core::mem::take(&mut history.nodes[id.index()]);
    let is_deployed = code.has_step(&|step| matches!(*step, Step::Deploy(to, _) if to == service));
    let named = |version: &u8| (*version, config.program_versions[usize::from(*version)].name.clone());
    let names = |names: &[crate::language::Name]| names.iter().map(ToString::to_string).collect::<Vec<_>>();
    let columns_in = |line: &Line| match &line.step {
        Step::Table(TableStatement::Insert(columns)) => names(columns).into_iter().map(|name| (name, false)).collect(),
        Step::Table(TableStatement::Select(column)) => vec![(column.to_string(), true)],
        _ => Vec::new(),
    };
    let columns = |version: &u8| code.program(service, *version).iter().flat_map(columns_in).collect();
    let expected = |line: &Line| if let Step::Expect(fields) = &line.step { Some(names(fields)) } else { None };
    let (lines, crashed_after) = progress(code, world, (service, version), id, &past);
    let last_run_at = world.monitor().journal.of(id).next_back().map(|(at, _)| *at);
    Instance {
        id,
        versions: past.versions.iter().filter(|_| is_deployed).map(named).collect(),
        lines,
        crashed_after,
        has_run_since_crash: last_run_at.zip(past.interrupted_at).is_some_and(|(run, crash)| run > crash),
        call: (service > 0 && code.may_call(0, service))
            .then(|| call_kind(code, service, system.shown_call_mode(service, world))),
        can_decline: program.iter().any(|line| matches!(line.step, Step::Take(..) | Step::Stop)),
        uses_database: program.iter().any(|line| line.step.row().is_some() || matches!(line.step, Step::Table(_))),
        columns: columns(&version),
        columns_by_version: past.versions.iter().filter(|_| is_deployed).map(columns).collect(),
        known_fields: program.iter().find_map(expected),
        outages: history.outages.of(id),
        results: past.results,
        effects: past.effects,
    }
}

/// Returns the steps of a deployment script. A rollback and the second try after it are part of the first try.
fn deploy_steps(code: &Code, world: &World<Programs>, service: u8, id: ProcessId) -> Vec<DeployStep> {
    let journal = &world.monitor().journal;
    let taken = journal.of(id).map(|(at, it)| (it.program, it.line, Some(*at)));
    let first = (service, Service::versions(code, service, super::disk_in(world, id)).0);
    let (program, next) = journal.of(id).next_back().map_or((first, 0), |(_, it)| (it.program, it.line + 1));
    let rest = (next..code.program(program.0, program.1).len()).map(|index| (program, index, None));
    let step = |((service, version), index, started_at): ((u8, u8), usize, _)| {
        let lines = code.program(service, version);
        let is_repeat = lines[..index].iter().any(|earlier| earlier.step == lines[index].step);
        let is_step = matches!(lines[index].step, Step::Table(_) | Step::Deploy(_, Some(_))) && !is_repeat;
        is_step.then(|| DeployStep { text: sql::statement(code, &lines[index], None), started_at })
    };
    taken.chain(rest).filter_map(step).collect()
}

pub(super) fn call_kind(code: &Code, service: u8, mode: CallMode) -> CallKind {
    match mode {
        _ if code.is_unused(service) => CallKind::Unused,
        CallMode::Synchronous => CallKind::Synchronous,
        CallMode::Asynchronous => CallKind::Asynchronous,
        CallMode::SoftDependency => CallKind::Soft,
    }
}

/// Returns the lines of an instance's oldest request, or else of its latest one, and how many of them it had run at
/// its latest crash in the middle of a request. A line is not done if it failed, or if its message never arrived.
fn progress(
    code: &Code,
    world: &World<Programs>,
    current: (u8, u8),
    id: ProcessId,
    past: &NodeHistory,
) -> (Vec<ProgramLine>, Option<usize>) {
    let journal = &world.monitor().journal;
    let request = world.process(id).and_then(ProgramsProcess::service).and_then(|service| service.requests.first());
    let done_after = |(at, line): &(Time, ExecutedLine)| {
        line.line + usize::from(past.undelivered.iter().all(|(_, sent)| sent != at))
    };
    let has_failed_since = |at| past.results.last().is_some_and(|it| it.succeeded == Some(false) && it.at >= at);
    let (program, done) = match (request, journal.of(id).next_back()) {
        (Some(request), _) => (request.program, request.line),
        (None, Some((at, latest))) if has_failed_since(*at) => (latest.program, latest.line),
        (None, Some(latest)) => (latest.1.program, done_after(latest)),
        (None, None) => (current, 0),
    };
    let lines = code.program(program.0, program.1);
    let crashed_after = past.interrupted_at.map(|crash| {
        journal.of(id).rfind(|(at, _)| (past.interrupted_start..=crash).contains(at)).map_or(0, done_after)
    });
    let line = |(index, line): (usize, &Line)| {
        let state = match index {
            _ if index < done => LineState::Done,
            _ if index == done && request.is_some() => LineState::Current,
            _ => LineState::Upcoming,
        };
        let bound = lines[..index].iter().rfind(|it| matches!(it.step, Step::Begin | Step::Commit));
        let is_external = matches!(line.step, Step::Send(..) | Step::Call(_) | Step::HandOut(_));
        let is_in_transaction =
            line.step == Step::Begin || (bound.is_some_and(|it| it.step == Step::Begin) && !is_external);
        // A lane only keeps two runs of a script apart.
        (!matches!(line.step, Step::Lane(_))).then(|| ProgramLine {
            text: sql::statement(code, line, None),
            state,
            is_in_transaction,
        })
    };
    (lines.iter().enumerate().filter_map(line).collect(), crashed_after)
}

fn database(
    code: &Code,
    world: &World<Programs>,
    history: &mut History,
    id: ProcessId,
    users: &[Instance],
) -> DatabaseView {
    let disk = super::disk_in(world, id);
    let open = match world.process(id) {
        Some(ProgramsProcess { role: Role::Store(store), .. }) => &store.database.open[..],
        _ => &[],
    };
    let row = |(index, spec): (u8, &crate::language::RowSpec)| {
        let uncommitted = open.iter().flat_map(|it| &it.writes).find(|write| write.row == index).map(|it| it.value);
        let rolled_back = history.unfinished_writes[usize::from(index)].filter(|_| uncommitted.is_none());
        RowView { name: spec.name.to_string(), value: disk.rows[usize::from(index)].value, uncommitted, rolled_back }
    };
    let known = world.monitor().journal.columns.iter();
    let mut columns: Vec<_> =
        known.map(|(name, states)| ColumnView { name: name.to_string(), states: states.clone() }).collect();
    for (name, _) in users.iter().flat_map(|user| &user.columns) {
        if columns.iter().all(|column| column.name != *name) {
            columns.push(ColumnView { name: name.clone(), states: Vec::new() });
        }
    }
    DatabaseView {
        id,
        rows: (0..).zip(&code.rows).map(row).collect(),
        columns,
        uncommitted_message: open.iter().flat_map(|it| &it.outbox).next().map(|message| message.order.number),
        wrote_both: history.wrote_both,
        outages: history.outages.of(id),
    }
}
