//! The Rhai engine: what a script can call, and the limits that it runs under.

use core::cell::RefCell;
use std::rc::Rc;
use std::sync::Arc;

use rhai::debugger::{DebuggerCommand, DebuggerEvent};
use rhai::packages::{
    ArithmeticPackage, BasicArrayPackage, BasicIteratorPackage, BasicMapPackage, BasicMathPackage, BasicStringPackage,
    LogicPackage, MoreStringPackage, Package as _,
};
use rhai::{
    AST, ASTNode, Array, CallFnOptions, Dynamic, Engine, EvalAltResult, EvalContext, Expr, NativeCallContext, Position,
    Scope, Stmt,
};
use sim::ProcessId;

use super::convert::{from_rhai, overwrite, size, to_rhai};
use super::jitter::{Draw, Jitter, timer_span};
use super::script::Script;
use super::{Call, Execution, Input, Output, Place, ScriptError, errors};
use crate::{Cluster, ScriptsConfig, Value, client, limits};

/// The most lines and printed texts that are kept of a traced handler.
const TRACED_LINES: usize = 300;
const PRINTED_TEXTS: usize = 4;
/// After this many lines, only those that run for the first time are kept.
const TRACED_LINES_WITH_REPEATS: usize = 60;
/// The size of the data that adds one step to a statement, since it is measured and may be copied.
const DATA_PER_STEP: u32 = 64;
/// The operations between two measurements of the data. In between, Rhai's own limits bound each value.
const OPERATIONS_PER_MEASUREMENT: u32 = 48;

type Fallible<T = ()> = Result<T, Box<EvalAltResult>>;

/// The running handler's effects so far.
#[derive(Default)]
struct Host {
    place: Place,
    seed: u64,
    script: Option<Rc<Script>>,
    last_draw: Draw,
    jitters: Vec<Jitter>,
    steps: u32,
    /// The size of the data when it was last measured.
    live_data: u32,
    operations_until_measurement: u32,
    line: u32,
    outputs: Vec<Output>,
    output_lines: Vec<u32>,
    constants: Scope<'static>,
    is_traced: bool,
    lines: Vec<(u32, Value)>,
    printed: Vec<String>,
}

struct Compiled {
    script: Rc<Script>,
    /// The latest settings that had it, so that a handler needn't compare the source.
    config: Option<Arc<ScriptsConfig>>,
}

thread_local! {
    static ENGINE: Engine = engine();
    static HOST: RefCell<Host> = RefCell::default();
    /// The latest script: a hunt runs the same one hundreds of times.
    static COMPILED: RefCell<Option<Compiled>> = const { RefCell::new(None) };
    /// Each node's latest `this`, whose memory its next handler reuses.
    static SPARE_STATES: RefCell<[Dynamic; limits::NODES]> = RefCell::default();
}

pub(super) fn compiled(source: &str) -> Result<Rc<Script>, ScriptError> {
    if let Some(script) = cached_script(|it| it.script.source == source) {
        return Ok(script);
    }
    let script = Rc::new(ENGINE.with(|engine| Script::compile(engine, source))?);
    COMPILED.set(Some(Compiled { script: Rc::clone(&script), config: None }));
    Ok(script)
}

fn script_of(config: &Arc<ScriptsConfig>) -> Result<Rc<Script>, ScriptError> {
    if let Some(script) = cached_script(|it| it.config.as_ref().is_some_and(|known| Arc::ptr_eq(known, config))) {
        return Ok(script);
    }
    let script = compiled(&config.source.0)?;
    COMPILED.set(Some(Compiled { script: Rc::clone(&script), config: Some(Arc::clone(config)) }));
    Ok(script)
}

fn cached_script(matches: impl FnOnce(&Compiled) -> bool) -> Option<Rc<Script>> {
    COMPILED.with_borrow(|cached| cached.as_ref().filter(|it| matches(it)).map(|it| Rc::clone(&it.script)))
}

pub(crate) fn execute(cluster: &Cluster, me: ProcessId, call: &Call, is_traced: bool) -> Execution {
    ENGINE.with(|engine| execute_with(engine, cluster, me, call, is_traced))
}

pub(super) fn execute_with(
    engine: &Engine,
    cluster: &Cluster,
    me: ProcessId,
    call: &Call,
    is_traced: bool,
) -> Execution {
    HOST.set(Host { place: Place::of(cluster, me), seed: call.seed, is_traced, ..Host::default() });
    let this = script_of(&cluster.config).and_then(|script| {
        HOST.with_borrow_mut(|host| host.script = Some(Rc::clone(&script)));
        call_handler(engine, &script, me, call)
    });
    let Host { outputs, output_lines, last_draw, jitters, steps, lines, printed, .. } = HOST.take();
    let is_random = last_draw.number as usize > jitters.len();
    Execution { this, outputs, output_lines, jitters, is_random, steps, lines, printed }
}

fn call_handler(engine: &Engine, script: &Script, me: ProcessId, call: &Call) -> Result<Value, ScriptError> {
    let Script { ast, source, .. } = script;
    let name = call.input.handler();
    if !ast.iter_fn_def().any(|function| function.name == name) {
        return Ok(call.this.clone());
    }
    let arguments: Vec<Dynamic> = match &call.input {
        Input::Start => Vec::new(),
        Input::Request(request) => vec![to_rhai(request)],
        Input::Message(from, message) => vec![i64::from(from.0).into(), to_rhai(message)],
        Input::Timer(name) => vec![(&**name).into()],
    };
    let mut this = SPARE_STATES.with_borrow_mut(|states| states[me.index()].take());
    overwrite(&mut this, &call.this);
    let result = define_constants(engine, ast).and_then(|()| {
        let options = CallFnOptions::new().eval_ast(false).bind_this_ptr(&mut this);
        drop(engine.call_fn_with_options::<Dynamic>(options, &mut Scope::new(), ast, name, arguments)?);
        engine.ensure_data_size_within_limits(&this)?;
        check_size(&this, limits::LIVE_DATA, "`this`")?;
        let next = from_rhai(&this, &call.this).map_err(fatal)?;
        SPARE_STATES.with_borrow_mut(|states| states[me.index()] = this);
        let is_intact = matches!(next.get("disk"), Some(Value::Map(_)));
        if is_intact { Ok(next) } else { Err(fatal("`this.disk` has to stay a map")) }
    });
    result.map_err(|error| errors::of_runtime(&error, source, current_line()))
}

/// Evaluates the constants at the top level. They can depend on `me()` and `nodes()`.
fn define_constants(engine: &Engine, ast: &AST) -> Fallible {
    if ast.statements().iter().all(Stmt::is_noop) {
        return Ok(());
    }
    let mut constants = Scope::new();
    engine.run_ast_with_scope(&mut constants, ast)?;
    HOST.with_borrow_mut(|host| {
        host.constants = constants;
        let is_pure = host.last_draw.number == 0 && host.outputs.is_empty();
        if is_pure {
            Ok(())
        } else {
            Err(fatal("a constant can't call `random`, `send`, `reply` or `set_timer`. Call it in a handler"))
        }
    })
}

/// Looks a variable up among those constants, unless the parser has given it the index of a local one.
fn constant(name: &str, index: usize) -> Option<Dynamic> {
    if index == 0 { HOST.with_borrow(|host| host.constants.get(name).cloned()) } else { None }
}

pub(super) fn current_line() -> u32 {
    HOST.with_borrow(|host| host.line)
}

/// An error that `try` can't catch.
fn fatal(message: impl Into<String>) -> Box<EvalAltResult> {
    EvalAltResult::ErrorTerminated(message.into().into(), Position::NONE).into()
}

fn over_capacity(message: String) -> Box<EvalAltResult> {
    EvalAltResult::ErrorTerminated(Dynamic::from(errors::OverCapacity(message)), Position::NONE).into()
}

fn to_message(value: &Dynamic, what: &str) -> Fallible<Value> {
    check_size(value, limits::MESSAGE_SIZE, what)?;
    from_rhai(value, &Value::Unit).map_err(fatal)
}

fn check_size(value: &Dynamic, limit: u32, what: &str) -> Fallible {
    match size(value).map_err(over_capacity)? {
        size if size > limit => Err(over_capacity(format!("{what} has a size of {size}, and the limit is {limit}"))),
        _ => Ok(()),
    }
}

pub(super) fn engine() -> Engine {
    // No package here reads a clock, sleeps, or looks into the interpreter.
    let mut engine = Engine::new_raw();
    ArithmeticPackage::new().register_into_engine(&mut engine);
    LogicPackage::new().register_into_engine(&mut engine);
    BasicMathPackage::new().register_into_engine(&mut engine);
    BasicIteratorPackage::new().register_into_engine(&mut engine);
    BasicStringPackage::new().register_into_engine(&mut engine);
    MoreStringPackage::new().register_into_engine(&mut engine);
    BasicArrayPackage::new().register_into_engine(&mut engine);
    BasicMapPackage::new().register_into_engine(&mut engine);
    engine
        .set_strict_variables(true)
        .set_max_call_levels(limits::CALL_DEPTH)
        .set_max_expr_depths(limits::EXPRESSION_DEPTH, limits::EXPRESSION_DEPTH)
        .set_max_array_size(limits::ENTRIES)
        .set_max_map_size(limits::ENTRIES)
        .set_max_string_size(limits::TEXT_BYTES)
        .disable_symbol("eval")
        // A curried function can hold any amount of data where no limit sees it.
        .disable_symbol("curry")
        .on_progress(|_| (!count_operation()).then_some(Dynamic::UNIT))
        .on_print(print)
        .on_var(|name, index, _| Ok(constant(name, index)))
        .register_fn("me", || i64::from(place().me))
        .register_fn("nodes", || (0..place().node_count).map(|id| i64::from(id).into()).collect::<Array>())
        .register_fn("random", random)
        .register_fn("send", send)
        .register_fn("reply", reply)
        .register_fn("set_timer", set_timer);
    engine.register_debugger(|_, debugger| debugger, |context, event, node, _, at| on_step(&context, event, node, at));
    engine
}

fn place() -> Place {
    HOST.with_borrow(|host| host.place)
}

/// Returns whether the handler may go on.
fn count_operation() -> bool {
    HOST.with_borrow_mut(|host| {
        host.steps += 1;
        host.operations_until_measurement = host.operations_until_measurement.saturating_sub(1);
        host.steps <= limits::STEPS_PER_HANDLER
    })
}

/// Runs before each statement and expression, also in the functions that a handler calls.
fn on_step(context: &EvalContext, event: DebuggerEvent, node: ASTNode, at: Position) -> Fallible<DebuggerCommand> {
    HOST.with_borrow_mut(|host| {
        if !matches!(event, DebuggerEvent::Step) {
            return Ok(DebuggerCommand::StepInto);
        }
        match node {
            // Rhai enters a function with an empty statement on its first line.
            ASTNode::Stmt(Stmt::Noop(_)) => {}
            // The arms of a `switch` are expressions.
            ASTNode::Stmt(_) | ASTNode::Expr(Expr::Dot(..) | Expr::FnCall(..)) => note_line(host, context, at),
            _ => return Ok(DebuggerCommand::StepInto),
        }
        let is_due = host.operations_until_measurement == 0;
        if is_due {
            host.live_data = measure_data(context)?;
            host.operations_until_measurement = OPERATIONS_PER_MEASUREMENT;
        }
        if is_due || node.is_stmt() {
            host.steps += host.live_data / DATA_PER_STEP;
        }
        Ok(DebuggerCommand::StepInto)
    })
}

/// Rhai's limits cover neither the keys of maps, nor depth, nor several values together.
fn measure_data(context: &EvalContext) -> Fallible<u32> {
    let variables = context.scope().iter_raw().map(|(_, _, value)| value);
    let mut data = context.this_ptr().into_iter().chain(variables);
    let live =
        data.try_fold(0, |sum: u32, value| size(value).map(|size| sum.saturating_add(size))).map_err(over_capacity)?;
    if live > limits::LIVE_DATA {
        let limit = limits::LIVE_DATA;
        return Err(over_capacity(format!("`this` and the variables have a size of {live}, and the limit is {limit}")));
    }
    Ok(live)
}

fn note_line(host: &mut Host, context: &EvalContext, at: Position) {
    let line = errors::line_of(at);
    if line == 0 || core::mem::replace(&mut host.line, line) == line {
        return;
    }
    let is_kept = || host.lines.len() < TRACED_LINES_WITH_REPEATS || host.lines.iter().all(|(seen, _)| *seen != line);
    if host.is_traced && host.lines.len() < TRACED_LINES && is_kept() {
        // In a function that is called on something else, or on nothing, the node's state is out of sight.
        let previous = host.lines.last().map_or(&Value::Unit, |(_, state)| state);
        let seen =
            context.this_ptr().and_then(|this| from_rhai(this, previous).ok()).filter(|it| it.get("disk").is_some());
        let state = seen.or_else(|| Some(host.lines.last()?.1.clone()));
        host.lines.extend(state.map(|state| (line, state)));
    }
}

fn print(text: &str) {
    HOST.with_borrow_mut(|host| {
        if host.is_traced && host.printed.len() < PRINTED_TEXTS {
            host.printed.push(Value::text(text).words());
        }
    });
}

fn random(bound: i64) -> Fallible<i64> {
    let bound = u64::try_from(bound).ok().filter(|bound| *bound > 0);
    let bound = bound.ok_or_else(|| fatal("`random` needs a number above 0"))?;
    HOST.with_borrow_mut(|host| {
        host.last_draw = Draw { number: host.last_draw.number + 1, bound };
        Ok(host.last_draw.value(host.seed))
    })
}

fn output(output: Output) -> Fallible {
    let limit = limits::OUTPUTS_PER_HANDLER;
    HOST.with_borrow_mut(|host| {
        if host.outputs.len() == limit {
            return Err(over_capacity(format!("a handler can send, reply and set timers at most {limit} times")));
        }
        host.outputs.push(output);
        host.output_lines.push(host.line);
        Ok(())
    })
}

#[expect(clippy::needless_pass_by_value, reason = "Rhai passes arguments by value")]
fn send(to: Dynamic, message: Dynamic) -> Fallible {
    let count = place().node_count;
    let to = to.as_int().ok().and_then(|to| u8::try_from(to).ok()).filter(|to| *to < count);
    let to = to.ok_or_else(|| fatal(format!("`send` needs a node's number first, from 0 to {}", count - 1)))?;
    output(Output::Send(ProcessId(to), to_message(&message, "the message")?))
}

/// Takes a request, or its id.
#[expect(clippy::needless_pass_by_value, reason = "Rhai passes arguments by value")]
fn reply(request: Dynamic, answer: Dynamic) -> Fallible {
    let (request, place) = (to_message(&request, "the request")?, place());
    let id = request.get("id").unwrap_or(&request).as_text().unwrap_or_default();
    let client = client::position_in_id(id).filter(|nth| *nth < place.client_count);
    let client = client.ok_or_else(|| fatal("`reply` needs a request first, or its id"))?;
    let answer = to_message(&answer, "the reply")?;
    output(Output::Reply(ProcessId(place.node_count + client), id.into(), answer))
}

#[expect(clippy::needless_pass_by_value, reason = "Rhai passes arguments by value")]
fn set_timer(context: NativeCallContext, name: Dynamic, ms: Dynamic) -> Fallible {
    let name = name.as_immutable_string_ref().map_err(|_| fatal("`set_timer` needs a name first, as a string"))?;
    let ms = ms.as_int().ok().filter(|ms| (0..=limits::TIMER_MS).contains(ms));
    let ms = ms.ok_or_else(|| fatal(format!("a timer can last 0 to {} ms", limits::TIMER_MS)))?;
    output(Output::SetTimer(name.as_str().into(), timer_span(ms)))?;
    HOST.with_borrow_mut(|host| {
        if host.script.as_ref().is_some_and(|script| script.jittered_timers.contains(&context.call_position())) {
            let shortest_ms = ms - host.last_draw.value(host.seed);
            host.jitters.extend(Jitter::new(host.outputs.len() - 1, shortest_ms, host.last_draw));
        }
    });
    Ok(())
}
