//! The history editor's state: the operations, the selection and the undo stack. A process runs one operation at a
//! time, so its operations never overlap or touch.

use labs::history_exercise::{Access, HistoryExercise, KEY_VALUE_CHARS_MAX, OPERATIONS_MAX, Operation};

/// The minimum duration.
const DURATION_MIN: u32 = 2;
/// A new operation's duration, if it fits.
const NEW_OPERATION_DURATION: u32 = 20;
/// The undo stack's maximum depth.
const PAST_MAX: usize = 100;

/// The dragged part of an operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DragHandle {
    /// The whole bar.
    Whole,
    /// Its start.
    From,
    /// Its end.
    To,
}

/// A history that the reader edits.
#[derive(Clone, Debug)]
pub struct HistoryEditor {
    /// The history as the lesson gives it.
    pub exercise: HistoryExercise,
    /// The operations, with the reader's changes.
    pub operations: Vec<Operation>,
    /// An index into `operations`.
    pub selected: Option<usize>,
    /// Whether the solution has been shown since the last undo or reset.
    pub shows_solution: bool,
    undo_stack: Vec<Vec<Operation>>,
}

impl HistoryEditor {
    /// Starts with the lesson's history.
    pub fn new(exercise: HistoryExercise) -> Self {
        Self {
            operations: exercise.operations.clone(),
            exercise,
            selected: None,
            shows_solution: false,
            undo_stack: Vec::new(),
        }
    }

    /// Whether there is a change to undo.
    pub fn can_undo(&self) -> bool {
        !self.undo_stack.is_empty()
    }

    /// Whether the history is still the lesson's.
    pub fn is_unchanged(&self) -> bool {
        self.operations == self.exercise.operations
    }

    /// Pushes `before` onto the undo stack if the operations have changed.
    pub fn push_undo(&mut self, before: Vec<Operation>) {
        if before != self.operations {
            self.undo_stack.push(before);
            let surplus = self.undo_stack.len().saturating_sub(PAST_MAX);
            self.undo_stack.drain(..surplus);
        }
    }

    /// Makes a change as one undo step.
    pub fn apply_undoable_change(&mut self, how: impl FnOnce(&mut Self)) {
        let before = self.operations.clone();
        how(self);
        self.push_undo(before);
    }

    /// Undoes the last change.
    pub fn undo(&mut self) {
        if let Some(before) = self.undo_stack.pop() {
            self.operations = before;
            self.shows_solution = false;
            self.selected = self.selected.filter(|&index| index < self.operations.len());
        }
    }

    /// Goes back to the lesson's history. That can be undone.
    pub fn reset(&mut self) {
        self.apply_undoable_change(|editor| editor.operations.clone_from(&editor.exercise.operations));
        (self.selected, self.shows_solution) = (None, false);
    }

    /// Replaces the operations, and selects the first that differs from the lesson's.
    pub fn replace_operations(&mut self, operations: Vec<Operation>) {
        self.selected = operations.iter().zip(&self.exercise.operations).position(|(new, own)| new != own);
        self.apply_undoable_change(|editor| editor.operations = operations);
    }

    /// Returns the keys in use, and an unused one.
    pub fn key_choices(&self) -> Vec<String> {
        let mut keys = self.used_keys_or_values(|access| &access.key);
        keys.extend(["x", "y", "z"].map(str::to_owned).into_iter().find(|key| !keys.contains(key)));
        keys
    }

    /// Returns the values in use, an unused one and, for a read, the empty value.
    pub fn value_choices(&self) -> Vec<String> {
        let mut values = self.used_keys_or_values(|access| &access.value);
        values.extend(Some(self.lowest_unused_value()).filter(|next| !values.contains(next)));
        if self.selected.and_then(|index| self.operations.get(index)).is_none_or(|operation| !operation.access.is_write)
        {
            values.insert(0, String::new());
        }
        values
    }

    fn used_keys_or_values(&self, word: fn(&Access) -> &String) -> Vec<String> {
        let mut words = Vec::new();
        for word in self.exercise.operations.iter().chain(&self.operations).map(|operation| word(&operation.access)) {
            if !word.is_empty() && !words.contains(word) {
                words.push(word.clone());
            }
        }
        words
    }

    /// Shows the challenge's solution.
    pub fn show_solution(&mut self) {
        if let Some(challenge) = &self.exercise.challenge {
            let solution = challenge.solution.clone();
            self.apply_undoable_change(|editor| editor.operations = solution);
            (self.selected, self.shows_solution) = (None, true);
        }
    }

    /// Returns an operation's end time, or `exercise.until` if it is unanswered.
    fn operation_end_time(&self, operation: &Operation) -> u32 {
        operation.to.unwrap_or(self.exercise.until)
    }

    /// Returns the interval between an operation's neighbours in its lane.
    fn interval_between_neighbours(&self, index: usize) -> (u32, u32) {
        let operation = &self.operations[index];
        let others = || {
            self.operations.iter().enumerate().filter(|(n, other)| *n != index && other.process == operation.process)
        };
        let low = others()
            .filter(|(_, other)| other.from < operation.from)
            .map(|(_, other)| self.operation_end_time(other) + 1)
            .max();
        let high = others()
            .filter(|(_, other)| other.from > operation.from)
            .map(|(_, other)| other.from.saturating_sub(1))
            .min();
        (low.unwrap_or(0), high.unwrap_or(self.exercise.until))
    }

    /// Moves an operation or one of its ends to a time, as far as there is room.
    pub fn drag_operation(&mut self, index: usize, handle: DragHandle, to: u32) {
        if index >= self.operations.len() {
            return;
        }
        let (low, high) = self.interval_between_neighbours(index);
        let end = self.operation_end_time(&self.operations[index]);
        let operation = &mut self.operations[index];
        match (handle, operation.to) {
            (DragHandle::Whole, Some(_)) => {
                let length = end - operation.from;
                operation.from = to.min(high.saturating_sub(length)).max(low);
                operation.to = Some(operation.from + length);
            }
            (DragHandle::Whole | DragHandle::From, _) => {
                operation.from = to.min(end.saturating_sub(DURATION_MIN)).max(low);
            }
            (DragHandle::To, _) => operation.to = Some(to.min(high).max(operation.from + DURATION_MIN)),
        }
    }

    /// Moves an operation or one end by `steps` fiftieths of the time axis.
    pub fn nudge_operation(&mut self, index: usize, handle: DragHandle, steps: i32) {
        let Some(operation) = self.operations.get(index) else { return };
        let now = if handle == DragHandle::To { self.operation_end_time(operation) } else { operation.from };
        let step = i32::try_from((self.exercise.until / 50).max(1)).unwrap_or(1);
        let to = i32::try_from(now).unwrap_or(0) + steps * step;
        self.apply_undoable_change(|editor| editor.drag_operation(index, handle, u32::try_from(to).unwrap_or(0)));
    }

    /// Sets whether an operation gets a response.
    pub fn set_answered(&mut self, index: usize, answered: bool) {
        let (_, high) = self.interval_between_neighbours(index);
        let until = self.exercise.until;
        let operation = &mut self.operations[index];
        operation.to = match answered {
            true => Some(operation.to.unwrap_or((operation.from + NEW_OPERATION_DURATION).min(high))),
            // Only a process's last operation can be unanswered.
            false if high == until => None,
            false => operation.to,
        };
    }

    /// Sets an operation's type, key and value.
    pub fn set_operation(&mut self, index: usize, access: &Access) {
        let word =
            |text: &str| text.chars().filter(|c| !c.is_whitespace()).take(KEY_VALUE_CHARS_MAX).collect::<String>();
        let (key, value) = (word(&access.key), word(&access.value));
        let key = if key.is_empty() { self.operations[index].access.key.clone() } else { key };
        // A write needs a value.
        let value = if access.is_write && value.is_empty() { self.lowest_unused_value() } else { value };
        self.operations[index].access = Access { is_write: access.is_write, key, value };
    }

    /// Returns the lowest unused number.
    fn lowest_unused_value(&self) -> String {
        let used = |number: u32| self.operations.iter().any(|operation| operation.access.value == number.to_string());
        (1..).find(|&number| !used(number)).unwrap_or(1).to_string()
    }

    /// Adds an operation in a process's widest gap, or returns why it can't.
    pub fn add_operation(&mut self, process: u8, is_write: bool) -> Result<(), &'static str> {
        if self.operations.len() >= OPERATIONS_MAX {
            return Err("There is no room for more operations.");
        }
        let mut taken: Vec<(u32, u32)> = self
            .operations
            .iter()
            .filter(|operation| operation.process == process)
            .map(|operation| (operation.from, self.operation_end_time(operation)))
            .collect();
        taken.push((self.exercise.until + 1, self.exercise.until + 1));
        taken.sort_unstable();
        let mut widest = (0, 0);
        let mut free = 0;
        for (from, end) in taken {
            if from > free && from - 1 - free > widest.1 - widest.0 {
                widest = (free, from - 1);
            }
            free = free.max(end + 1);
        }
        let room = widest.1 - widest.0;
        if room < DURATION_MIN {
            return Err("This process has no room for another operation: shorten one.");
        }
        let length = NEW_OPERATION_DURATION.min(room);
        let from = widest.0 + (room - length) / 2;
        let key = self.operations.last().map_or_else(|| "x".to_owned(), |operation| operation.access.key.clone());
        let value = if is_write { self.lowest_unused_value() } else { String::new() };
        let operation = Operation { process, access: Access { is_write, key, value }, from, to: Some(from + length) };
        self.apply_undoable_change(|editor| editor.operations.push(operation));
        self.selected = Some(self.operations.len() - 1);
        Ok(())
    }

    /// Removes the operation at an index.
    pub fn remove_operation(&mut self, index: usize) {
        if index < self.operations.len() {
            self.apply_undoable_change(|editor| drop(editor.operations.remove(index)));
            self.selected = None;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use check::history::Level;

    fn operation(process: u8, access: &str, from: u32, to: u32) -> Operation {
        Operation { process, access: access.parse().unwrap(), from, to: Some(to) }
    }

    fn editor() -> HistoryEditor {
        HistoryEditor::new(HistoryExercise {
            id: "b".into(),
            title: String::new(),
            number: String::new(),
            caption: String::new(),
            processes: vec!["A".into(), "B".into()],
            operations: vec![
                operation(0, "write x 1", 10, 30),
                operation(0, "read x 1", 50, 70),
                operation(1, "read x nothing", 20, 40),
            ],
            until: 100,
            levels: Level::ALL.to_vec(),
            challenge: None,
        })
    }

    fn span(editor: &HistoryEditor, index: usize) -> (u32, Option<u32>) {
        (editor.operations[index].from, editor.operations[index].to)
    }

    #[test]
    fn an_operation_moves_as_far_as_its_neighbours_let_it() {
        let cases = [
            (0, DragHandle::Whole, 25, (25, Some(45))),
            (0, DragHandle::Whole, 90, (29, Some(49))),
            (1, DragHandle::Whole, 0, (31, Some(51))),
            (1, DragHandle::Whole, 99, (80, Some(100))),
            (0, DragHandle::To, 90, (10, Some(49))),
            (0, DragHandle::To, 0, (10, Some(12))),
            (1, DragHandle::From, 0, (31, Some(70))),
            (1, DragHandle::From, 99, (68, Some(70))),
            (2, DragHandle::Whole, 60, (60, Some(80))),
        ];
        for (index, handle, to, expected) in cases {
            let mut editor = editor();
            editor.drag_operation(index, handle, to);
            assert_eq!(span(&editor, index), expected, "{index} {handle:?} to {to}");
        }
    }

    #[test]
    fn changes_are_taken_back_one_by_one() {
        let mut editor = editor();
        editor.nudge_operation(0, DragHandle::Whole, 1);
        editor.nudge_operation(0, DragHandle::To, -1);
        assert_eq!(span(&editor, 0), (12, Some(30)));
        editor.undo();
        assert_eq!(span(&editor, 0), (12, Some(32)));
        editor.undo();
        assert!(editor.is_unchanged() && !editor.can_undo());
        editor.nudge_operation(0, DragHandle::Whole, -5);
        assert_eq!(span(&editor, 0), (0, Some(20)));
        editor.nudge_operation(0, DragHandle::Whole, -5);
        editor.reset();
        editor.undo();
        assert_eq!(span(&editor, 0), (0, Some(20)), "what changed nothing is not kept");
    }

    #[test]
    fn what_is_never_answered_is_the_last_of_its_process() {
        let mut editor = editor();
        editor.set_answered(0, false);
        assert_eq!(span(&editor, 0).1, Some(30), "it goes on");
        editor.set_answered(1, false);
        assert_eq!(span(&editor, 1), (50, None));
        editor.drag_operation(1, DragHandle::Whole, 90);
        assert_eq!(span(&editor, 1), (90, None));
        editor.drag_operation(1, DragHandle::To, 95);
        assert_eq!(span(&editor, 1), (90, Some(95)), "to drag its end is to answer it");
    }

    #[test]
    fn a_new_operation_goes_where_there_is_most_room() {
        let mut editor = editor();
        editor.add_operation(1, true).unwrap();
        assert_eq!((span(&editor, 3), editor.operations[3].access.value.as_str()), ((60, Some(80)), "2"));
        assert_eq!(editor.selected, Some(3));
        editor.remove_operation(3);
        assert_eq!((editor.operations.len(), editor.selected), (3, None));
        while editor.add_operation(1, false).is_ok() {}
        let mut spans: Vec<_> = editor
            .operations
            .iter()
            .filter(|operation| operation.process == 1)
            .map(|operation| (operation.from, operation.to))
            .collect();
        spans.sort_unstable();
        assert!(spans.windows(2).all(|pair| pair[0].1 < Some(pair[1].0)), "{spans:?}");
    }

    #[test]
    fn a_write_writes_something() {
        let mut editor = editor();
        editor.set_operation(2, &Access { is_write: true, key: "a key that is too long".into(), value: " ".into() });
        assert_eq!(editor.operations[2].access, Access { is_write: true, key: "akeythat".into(), value: "2".into() });
        editor.set_operation(2, &Access { is_write: false, key: String::new(), value: String::new() });
        assert_eq!(
            editor.operations[2].access,
            Access { is_write: false, key: "akeythat".into(), value: String::new() }
        );
    }
}
