//! A node's persistent state.

use sim::Disk;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct NodeDisk {
    /// Whether the node has its data and configuration. Without them it fails every request.
    pub has_data_and_config: bool,
    pub boot_count: u32,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum DiskWrite {
    IncrementBootCount,
}

impl Disk for NodeDisk {
    type Write = DiskWrite;

    fn apply(&mut self, DiskWrite::IncrementBootCount: &DiskWrite) {
        self.boot_count += 1;
    }
}
