//! A mounted lab, as event handlers see it.

use std::rc::Rc;

use model::Op;
use reactive_graph::prelude::*;
use sim::Action;
use web_sys::{Element, Event, EventTarget, HtmlElement};

use super::command::{Command, CoreCommand};
use crate::dom::events::{Listener, with_current_figure};
use crate::dom::page::{find, focus, focus_without_scrolling};
use crate::lab::state::LabState;

/// A lab's state and its `<figure>`.
#[derive(Clone)]
pub struct LabHandle {
    /// The lab's state.
    pub state: Rc<LabState>,
    /// The element that holds the lab.
    pub figure: HtmlElement,
    /// The dispatcher, which is in a higher layer.
    pub(crate) dispatch: fn(&Self, Command) -> bool,
}

impl LabHandle {
    /// Runs a command: now, or once its chunk has loaded.
    pub fn send(&self, command: impl Into<Command>) {
        (self.dispatch)(self, command.into());
    }

    /// Sends an action as a command. An error is the run's refusal, which the lab shows too.
    pub fn act(&self, action: Action<Op>) -> Result<(), String> {
        let is_accepted = (self.dispatch)(self, CoreCommand::Act(action).into());
        if is_accepted { Ok(()) } else { Err(self.state.feedback.notice.get_untracked()) }
    }

    /// Adds an event listener. If the handler panics, only this lab stops.
    pub(crate) fn add_listener(
        &self,
        target: &EventTarget,
        kind: &'static str,
        handler: impl Fn(&Self, &Event) + 'static,
    ) -> Listener {
        let handle = self.clone();
        Listener::new(target, kind, move |e| with_current_figure(&handle.figure, || handler(&handle, &e)))
    }

    /// Returns the first element in the figure that matches.
    pub fn find(&self, selector: &str) -> Option<Element> {
        find(&self.figure, selector)
    }

    /// Focuses an element if it is still in the figure, and otherwise the figure.
    pub fn restore_focus(&self, previous: Option<Element>) {
        match previous.filter(|previous| self.figure.contains(Some(previous))) {
            Some(previous) => focus(&previous),
            None => focus_without_scrolling(&self.figure),
        }
    }
}
