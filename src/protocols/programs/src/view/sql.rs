//! Words a program's lines as SQL, or as the call that a real service would make.

use model::view::scene::Label;

use crate::Isolation;
use crate::code::Code;
use crate::journal::ExecutedLine;
use crate::language::{Expr, Line, Operand, RowKind, RowSpec, Step, TableStatement};

/// Builds a label from format strings, longest first.
macro_rules! label {
    ($($text:literal),+) => { vec![$(format!($text)),+] };
}
pub(super) use label;

/// Returns a line's statement, with its values if it has run.
pub(super) fn statement(code: &Code, line: &Line, executed: Option<&ExecutedLine>) -> Label {
    let service = |nth: &u8| &code.config.service_by_index(*nth).name;
    if let Some(row) = line.step.row() {
        let value = executed.map(|it| it.value).or_else(|| line.step.expr().and_then(constant));
        let value = value.map_or_else(|| "…".to_owned(), |value| value.to_string());
        return row_statement(&code.rows[usize::from(row)], &line.step, &value);
    }
    match &line.step {
        Step::Begin => begin(code.config.isolation_level),
        Step::Commit => label!("COMMIT"),
        Step::Stop => check(line, executed),
        Step::Table(change) => table_statement(change),
        Step::Outbox(_) => label!("INSERT INTO outbox", "INSERT outbox"),
        Step::Send(to, _) => vec![format!("publish to {}", service(to)), "publish".to_owned()],
        Step::HandOut(item) => label!("send {item}"),
        Step::Deploy(to, Some(version)) => {
            let (to, name) =
                (service(to), &code.config.service_by_index(*to).program_versions[usize::from(*version)].name);
            label!("deploy “{name}” to {to}", "deploy “{name}”", "“{name}”")
        }
        _ => vec![line.text.clone()],
    }
}

pub(super) const fn isolation_name(isolation: Isolation) -> &'static str {
    match isolation {
        Isolation::ReadCommitted => "read committed",
        Isolation::RepeatableRead => "repeatable read",
        Isolation::Serializable => "serializable",
    }
}

fn begin(isolation: Isolation) -> Label {
    if isolation == Isolation::ReadCommitted {
        return label!("BEGIN");
    }
    let level = isolation_name(isolation).to_ascii_uppercase();
    label!("BEGIN ISOLATION LEVEL {level}", "BEGIN … {level}", "BEGIN")
}

fn row_statement(RowSpec { name, column, kind, .. }: &RowSpec, step: &Step, value: &str) -> Label {
    match (step, kind) {
        (Step::Read(..), RowKind::Cached) => label!("GET {name}"),
        (Step::Write(..), RowKind::Cached) => label!("SET {name} {value}"),
        (Step::Read(_, false), RowKind::Set) => label!("SELECT count(*) FROM {name}", "SELECT count(*)", "count(*)"),
        (Step::Read(_, true), RowKind::Set) => label!("SELECT {name} FOR UPDATE", "SELECT … FOR UPDATE", "FOR UPDATE"),
        (Step::Read(_, false), _) => label!("SELECT {column} FROM {name}", "SELECT {name}", "SELECT"),
        (Step::Read(_, true), _) => {
            label!(
                "SELECT {column} FROM {name} FOR UPDATE",
                "SELECT {name} FOR UPDATE",
                "SELECT … FOR UPDATE",
                "FOR UPDATE"
            )
        }
        (Step::Write(_, _, true), _) => {
            label!("UPDATE {name} … WHERE version = …", "UPDATE … WHERE version", "UPDATE if same")
        }
        (Step::Write(..), _) => {
            label!("UPDATE {name} SET {column} = {value}", "UPDATE {name} = {value}", "UPDATE {name}", "UPDATE")
        }
        (Step::Insert(_), _) => label!("INSERT INTO {name}", "INSERT"),
        _ => {
            let sign = if matches!(step, Step::Add(..)) { '+' } else { '-' };
            label!(
                "UPDATE {name} SET {column} = {column} {sign} {value}",
                "UPDATE {name} = {name} {sign} {value}",
                "{name} = {name} {sign} {value}",
                "{name} {sign} {value}"
            )
        }
    }
}

fn table_statement(change: &TableStatement) -> Label {
    match change {
        TableStatement::Insert(columns) => {
            let columns = columns.join(", ");
            label!("INSERT INTO orders ({columns})", "INSERT {columns}")
        }
        TableStatement::Select(column) => label!("SELECT {column}"),
        TableStatement::AddColumn(column) => label!("ADD COLUMN {column}", "ADD {column}"),
        TableStatement::DropColumn(column) => label!("DROP COLUMN {column}", "DROP {column}"),
        TableStatement::RenameColumn(from, to) => {
            label!("RENAME COLUMN {from} TO {to}", "RENAME {from} TO {to}", "RENAME {from}")
        }
        TableStatement::CopyColumn(from, to) => {
            label!("UPDATE orders SET {to} = {from}", "SET {to} = {from}", "backfill")
        }
    }
}

/// Words a `stop` as the check that it is: `check 30 >= 30`, or `0 < 30: decline`.
fn check(line: &Line, executed: Option<&ExecutedLine>) -> Label {
    let Some((condition, executed)) = line.when.as_ref().zip(executed) else {
        return vec![line.text.clone(), "check".to_owned()];
    };
    let (left, right) = executed.compared;
    let sign = match condition.holds_if.map(|holds| holds != executed.is_skipped) {
        [true, false, false] => "<",
        [true, true, false] => "<=",
        [false, true, true] => ">=",
        [false, false, true] => ">",
        [false, true, false] => "=",
        _ => "!=",
    };
    if let ([(_, Operand::Name(name))], 0) = (&condition.left.0[..], right) {
        let verdict = if executed.is_skipped { "OK" } else { "decline" };
        label!("check {name} = {left}: {verdict}", "{name} = {left}: {verdict}", "{left}: {verdict}")
    } else if executed.is_skipped {
        label!("check {left} {sign} {right}: OK", "{left} {sign} {right}: OK")
    } else {
        label!("{left} {sign} {right}, so decline", "{left} {sign} {right}: decline", "decline")
    }
}

fn constant(expr: &Expr) -> Option<i64> {
    expr.operands().all(|operand| matches!(operand, Operand::Number(_))).then(|| expr.value(&|_| 0))
}
