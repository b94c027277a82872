//! Remembers where a lab's labels stand while it plays.

use core::cell::RefCell;
use std::rc::Rc;

use super::LabFacts;
use crate::canvas::AnchorMemory;

type SharedMemory = Rc<RefCell<AnchorMemory>>;

impl LabFacts<'_> {
    /// Returns the memory of one of the lab's pictures. It is empty while the lab is paused, so that a still picture
    /// doesn't depend on what was played before.
    pub fn anchor_memory(&self, picture: &'static str) -> SharedMemory {
        let all = self.memory.get_or_default::<RefCell<Vec<(&str, SharedMemory)>>>();
        let mut all = all.borrow_mut();
        let nth = all.iter().position(|(name, _)| *name == picture).unwrap_or_else(|| {
            all.push((picture, Rc::default()));
            all.len() - 1
        });
        if !self.playing {
            all[nth].1.take();
        }
        Rc::clone(&all[nth].1)
    }
}
