//! Which WASM chunk draws which scene, so that a lab waits only for its own picture.

use labs::{Drawing, Stake};
use model::view::scene::SceneView;
use registry::Run;

use super::members::MembersScene;
use super::scene::Scene;

/// Calls a macro with each chunk's name and its variants of [`SceneView`]. Views between which a lab's settings can
/// switch have to share a chunk.
#[macro_export]
macro_rules! scene_chunks {
    ($then:ident) => {
        $then! {
            scene_trace: Trace | Dependencies;
            scene_clocks: Clocks;
            scene_fan_out: Pages | CallTree;
            scene_pool: Pool;
            scene_queue: Queueing;
            scene_curve: Curve;
            scene_services: Services;
            scene_watchers: Watchers;
            scene_lanes: Lanes | Attempts;
            scene_pipeline: Pipeline;
            scene_sites: Sites;
            scene_zones: Zones;
            scene_keys: Keys;
            scene_merge: Counter | List;
            scene_gossip: Gossip;
            scene_topic: Topic;
            scene_commit: Commit;
        }
    };
}

/// The chunk with the ring and the rows. See [`crate::stage::install_network`].
pub const NETWORK_CHUNK: &str = "scene_network";
/// The chunk of the only scene that needs no view from the protocol.
pub const MEMBERS_CHUNK: &str = "scene_members";

/// The scenes of one chunk.
#[derive(Clone, Copy)]
pub struct SceneSet {
    pub(super) chunk: &'static str,
    pub(super) scene_of: fn(Option<SceneView>) -> Option<Box<dyn Scene>>,
}

/// Returns the scenes of this chunk.
pub fn scene_members() -> SceneSet {
    SceneSet { chunk: MEMBERS_CHUNK, scene_of: |_| Some(Box::new(MembersScene)) }
}

macro_rules! scene_sets {
    ($($chunk:ident: $($Variant:ident)|+;)*) => {
        $(
            /// Returns the scenes of this chunk.
            pub fn $chunk() -> SceneSet {
                SceneSet {
                    chunk: stringify!($chunk),
                    scene_of: |view| match view? {
                        $(SceneView::$Variant(view) => Some(Box::new(view)),)+
                        _ => None,
                    },
                }
            }
        )*

        #[cfg(not(target_arch = "wasm32"))]
        pub(super) fn all_sets() -> Vec<SceneSet> {
            vec![$($chunk(),)* scene_members()]
        }

        /// Returns the name of the chunk that draws a view.
        pub const fn chunk_of_view(view: &SceneView) -> &'static str {
            match view {
                $($(SceneView::$Variant(_))|+ => stringify!($chunk),)*
            }
        }
    };
}
scene_chunks!(scene_sets);

/// Returns the name of the chunk that draws a lab's stage.
pub fn chunk_of_stage(stake: &Stake, run: &Run) -> &'static str {
    if stake.picture == Some(Drawing::Members) {
        return MEMBERS_CHUNK;
    }
    stake.scene().and_then(|kind| run.scene(kind)).as_ref().map_or(NETWORK_CHUNK, chunk_of_view)
}
