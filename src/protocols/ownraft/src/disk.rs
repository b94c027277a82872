//! A server's disk, and the agreed fields that it would restart with.

use core::cell::OnceCell;

use protocol_scripts::{DiskState, Value};
use sim::{Disk, ProcessId};

use crate::Cluster;
use crate::fields::Fields;

#[derive(Clone, Debug, Default)]
pub struct ServerDisk {
    server: u8,
    pub(crate) inner: DiskState,
    /// Cached, because the picture asks for them in every frame.
    fields_after_restart: OnceCell<Fields>,
}

impl ServerDisk {
    pub(crate) fn of(server: ProcessId) -> Self {
        Self { server: server.0, ..Self::default() }
    }

    /// Runs `on_start`, because a script can save its fields under any names. Fields that it leaves invalid are blank.
    pub(crate) fn fields_after_restart(&self, cluster: &Cluster) -> &Fields {
        self.fields_after_restart.get_or_init(|| {
            let this = self.inner.this_after_start(&cluster.scripts, ProcessId(self.server));
            let this = this.unwrap_or_else(|| self.inner.initial_this().with("commit", Value::Int(0)));
            let mut fields = Fields::default();
            fields.update(&this.with("role", Value::text("follower")), &Value::Unit, cluster).ok();
            fields
        })
    }
}

impl Disk for ServerDisk {
    type Write = <DiskState as Disk>::Write;

    fn apply(&mut self, write: &Self::Write) {
        if self.fields_after_restart.get().is_some() && self.inner.initial_this().get("disk") != Some(&write.0) {
            self.fields_after_restart.take();
        }
        self.inner.apply(write);
    }

    fn on_write_lost(&mut self, write: &Self::Write) {
        self.inner.on_write_lost(write);
    }

    fn wipe(&mut self) {
        self.fields_after_restart.take();
        self.inner.wipe();
    }
}
