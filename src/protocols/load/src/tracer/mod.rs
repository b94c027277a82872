//! The monitor's traces of single requests. They are kept as the run goes, so a picture needn't search its events.

mod pages;
mod tree;

use model::view::scene::fan_out::{CallTreeView, PagesView};
use sim::{ProcessId, Time};

pub(crate) use self::pages::{PageLog, PageRecord};
pub(crate) use self::tree::TreeSampler;
use crate::{LoadConfig, LoadProcess, Tier};

#[derive(Clone, Debug)]
pub(crate) enum Tracer {
    /// For one tier.
    Pages(PageLog),
    /// For several.
    Tree(Box<TreeSampler>),
}

impl Tracer {
    /// Returns `None` for a system that neither scene has room for.
    pub(crate) fn new(config: &LoadConfig, clients: usize) -> Option<Self> {
        let fits_row = |tier: &Tier| tier.nodes.len() == 1;
        match &config.tiers[..] {
            _ if clients != 1 || config.control_plane.is_some() => None,
            [tier] => {
                (tier.nodes.len() <= PagesView::MACHINES_MAX).then(|| Self::Pages(PageLog::new(&config.workload, tier)))
            }
            tiers => (tiers.len() <= CallTreeView::TIERS_MAX && tiers.iter().all(fits_row))
                .then(|| Self::Tree(Box::default())),
        }
    }

    /// Records a step or a crash of `who`.
    pub(crate) fn observe(&mut self, at: Time, who: ProcessId, processes: &[Option<LoadProcess>]) {
        match (self, &processes[who.index()]) {
            (Self::Pages(log), Some(LoadProcess::Client(client))) => log.observe(at, client),
            (Self::Pages(_), _) => {}
            (Self::Tree(sampler), _) => sampler.observe(at, who, processes),
        }
    }

    pub(crate) fn bytes(&self) -> usize {
        match self {
            Self::Pages(log) => log.bytes(),
            Self::Tree(sampler) => sampler.bytes(),
        }
    }
}
