//! The Rhai engine: what a script can call, and the limits that it runs under.

use core::cell::RefCell;
use std::rc::Rc;

use rhai::debugger::{DebuggerCommand, DebuggerEvent};
use rhai::packages::{
    ArithmeticPackage, BasicArrayPackage, BasicIteratorPackage, BasicMapPackage, BasicMathPackage, BasicStringPackage,
    LogicPackage, MoreStringPackage, Package as _,
};
use rhai::{
    AST, ASTFlags, ASTNode, Array, CallFnOptions, Dynamic, Engine, EvalAltResult, EvalContext, Expr, Position, Scope,
    Stmt,
};
use sim::{DrawPurpose, KeyedRng, ProcessId, Span, Time, rng};

use super::convert::{from_rhai, size, to_rhai};
use super::{Call, Execution, Input, Output, Place, ScriptError, errors, habits};
use crate::{Cluster, Value, client, limits};

/// Each handler with its parameters.
pub(super) const HANDLERS: [(&str, &[&str]); 4] =
    [("on_start", &[]), ("on_request", &["req"]), ("on_message", &["from", "msg"]), ("on_timer", &["name"])];
/// The most lines and printed texts that are kept of a traced handler.
const TRACED_LINES: usize = 60;
const PRINTED_TEXTS: usize = 4;
/// The size of the data that adds one step to a statement, since it is measured and may be copied.
const DATA_PER_STEP: u32 = 16;

type Fallible<T = ()> = Result<T, Box<EvalAltResult>>;

/// The running handler's effects so far.
#[derive(Default)]
struct Host {
    place: Place,
    seed: u64,
    draws: u32,
    steps: u32,
    line: u32,
    outputs: Vec<Output>,
    output_lines: Vec<u32>,
    constants: Scope<'static>,
    is_traced: bool,
    lines: Vec<(u32, Value)>,
    printed: Vec<String>,
}

thread_local! {
    static ENGINE: Engine = engine();
    static HOST: RefCell<Host> = RefCell::default();
    /// The latest script: a hunt runs the same one hundreds of times.
    static COMPILED: RefCell<Option<(String, Rc<AST>)>> = const { RefCell::new(None) };
}

pub(super) fn compiled(source: &str) -> Result<Rc<AST>, ScriptError> {
    let cached = COMPILED.with_borrow(|last| Some(Rc::clone(&last.as_ref().filter(|(text, _)| text == source)?.1)));
    if let Some(ast) = cached {
        return Ok(ast);
    }
    let compile = |constants: &[&str]| {
        let scope: Scope = constants.iter().map(|name| (*name, true, Dynamic::UNIT)).collect();
        ENGINE
            .with(|engine| engine.compile_with_scope(&scope, source))
            .map_err(|error| errors::of_parser(&error, source))
    };
    // The parser has to be told which constants functions can see, and only it can tell which are at the top level.
    let declared: Vec<&str> = habits::constant_names(source).collect();
    let mut ast = compile(&declared)?;
    if !declared.is_empty() {
        ast = compile(&ast.statements().iter().filter_map(constant_name).collect::<Vec<_>>())?;
    }
    let ast = Rc::new(ast);
    check_structure(&ast, source)?;
    COMPILED.set(Some((source.to_owned(), Rc::clone(&ast))));
    Ok(ast)
}

fn constant_name(statement: &Stmt) -> Option<&str> {
    let Stmt::Var(variable, flags, _) = statement else { return None };
    flags.contains(ASTFlags::CONSTANT).then(|| variable.0.as_str())
}

/// Refuses code that would silently not do what it seems to.
fn check_structure(ast: &AST, source: &str) -> Result<(), ScriptError> {
    if let Some(statement) =
        ast.statements().iter().find(|statement| !statement.is_noop() && constant_name(statement).is_none())
    {
        let message =
            "code outside a function never runs. Move it into a handler, such as on_start, or make it a `const`";
        return Err(ScriptError::new(errors::line_of(statement.position()), message));
    }
    if let Some(line) = habits::line_with_empty_block(source) {
        return Err(ScriptError::new(line, habits::EMPTY_BLOCK));
    }
    for (name, parameters) in HANDLERS {
        let counts = || ast.iter_functions().filter(|function| function.name == name).map(|it| it.params.len());
        if counts().next().is_some() && counts().all(|count| count != parameters.len()) {
            let message = format!("this handler is written `fn {name}({})`", parameters.join(", "));
            return Err(ScriptError::new(habits::line_of_function(source, name), message));
        }
    }
    Ok(())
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
    let this =
        compiled(&cluster.config.source.0).and_then(|ast| call_handler(engine, &ast, call, &cluster.config.source.0));
    let Host { outputs, output_lines, draws, steps, lines, printed, .. } = HOST.take();
    Execution { this, outputs, output_lines, is_random: draws > 0, steps, lines, printed }
}

fn call_handler(engine: &Engine, ast: &AST, call: &Call, source: &str) -> Result<Value, ScriptError> {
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
    let mut this = to_rhai(&call.this);
    let result = define_constants(engine, ast).and_then(|()| {
        let options = CallFnOptions::new().eval_ast(false).bind_this_ptr(&mut this);
        drop(engine.call_fn_with_options::<Dynamic>(options, &mut Scope::new(), ast, name, arguments)?);
        engine.ensure_data_size_within_limits(&this)?;
        let this = checked(&this, limits::LIVE_DATA, "`this`")?;
        let is_intact = matches!(this.get("disk"), Some(Value::Map(_)));
        if is_intact { Ok(this) } else { Err(fatal("`this.disk` has to stay a map")) }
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
        let is_pure = host.draws == 0 && host.outputs.is_empty();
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

fn checked(value: &Dynamic, limit: u32, what: &str) -> Fallible<Value> {
    match size(value).map_err(over_capacity)? {
        size if size > limit => Err(over_capacity(format!("{what} has a size of {size}, and the limit is {limit}"))),
        _ => from_rhai(value).map_err(fatal),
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
        .on_progress(|_| (!charge(1)).then_some(Dynamic::UNIT))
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

/// Counts steps. Returns whether the handler may go on.
fn charge(steps: u32) -> bool {
    HOST.with_borrow_mut(|host| {
        host.steps = host.steps.saturating_add(steps);
        host.steps <= limits::STEPS_PER_HANDLER
    })
}

/// Runs before each statement and expression, also in the functions that a handler calls.
fn on_step(context: &EvalContext, event: DebuggerEvent, node: ASTNode, at: Position) -> Fallible<DebuggerCommand> {
    match (event, node) {
        // Rhai enters a function with an empty statement on its first line.
        (DebuggerEvent::Step, ASTNode::Stmt(Stmt::Noop(_))) => measure_data(context)?,
        (DebuggerEvent::Step, ASTNode::Stmt(_)) => {
            note_line(context, at);
            measure_data(context)?;
        }
        // The arms of a `switch` are expressions.
        (DebuggerEvent::Step, ASTNode::Expr(Expr::Dot(..) | Expr::FnCall(..))) => note_line(context, at),
        _ => {}
    }
    Ok(DebuggerCommand::StepInto)
}

/// Rhai limits the value that is assigned, but not the map that it is assigned into.
fn measure_data(context: &EvalContext) -> Fallible {
    let variables = context.scope().iter_raw().map(|(_, _, value)| value);
    let mut data = context.this_ptr().into_iter().chain(variables);
    let live =
        data.try_fold(0, |sum: u32, value| size(value).map(|size| sum.saturating_add(size))).map_err(over_capacity)?;
    if live > limits::LIVE_DATA {
        let limit = limits::LIVE_DATA;
        return Err(over_capacity(format!("`this` and the variables have a size of {live}, and the limit is {limit}")));
    }
    charge(live / DATA_PER_STEP);
    Ok(())
}

fn note_line(context: &EvalContext, at: Position) {
    HOST.with_borrow_mut(|host| {
        let line = errors::line_of(at);
        if line == 0 || core::mem::replace(&mut host.line, line) == line {
            return;
        }
        if host.is_traced && host.lines.len() < TRACED_LINES {
            // In a function that is called on something else, or on nothing, the node's state is out of sight.
            let seen = context.this_ptr().and_then(|this| from_rhai(this).ok()).filter(|it| it.get("disk").is_some());
            let state = seen.or_else(|| Some(host.lines.last()?.1.clone()));
            host.lines.extend(state.map(|state| (line, state)));
        }
    });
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
        host.draws += 1;
        Ok(rng::scale(KeyedRng::new(host.seed).bits(DrawPurpose::Process, 0, Time::ZERO, host.draws), bound)
            .cast_signed())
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
    output(Output::Send(ProcessId(to), checked(&message, limits::MESSAGE_SIZE, "the message")?))
}

/// Takes a request, or its id.
#[expect(clippy::needless_pass_by_value, reason = "Rhai passes arguments by value")]
fn reply(request: Dynamic, answer: Dynamic) -> Fallible {
    let (request, place) = (checked(&request, limits::MESSAGE_SIZE, "the request")?, place());
    let id = request.get("id").unwrap_or(&request).as_text().unwrap_or_default();
    let client = client::position_in_id(id).filter(|nth| *nth < place.client_count);
    let client = client.ok_or_else(|| fatal("`reply` needs a request first, or its id"))?;
    let answer = checked(&answer, limits::MESSAGE_SIZE, "the reply")?;
    output(Output::Reply(ProcessId(place.node_count + client), id.into(), answer))
}

#[expect(clippy::needless_pass_by_value, reason = "Rhai passes arguments by value")]
fn set_timer(name: Dynamic, ms: Dynamic) -> Fallible {
    let name = name.as_immutable_string_ref().map_err(|_| fatal("`set_timer` needs a name first, as a string"))?;
    let ms = ms.as_int().ok().filter(|ms| (0..=limits::TIMER_MS).contains(ms));
    let ms = ms.ok_or_else(|| fatal(format!("a timer can last 0 to {} ms", limits::TIMER_MS)))?;
    // Time has to move on, or a timer that sets itself would stop it.
    output(Output::SetTimer(name.as_str().into(), Span::from_millis(ms.max(1).cast_unsigned())))
}
