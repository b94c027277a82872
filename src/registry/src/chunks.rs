//! Loads the code of protocols on demand, so that no lab waits for a protocol that it doesn't run.
//!
//! With `--cfg split` (see `src/site-generator/split.md`), each protocol has two split points: one that plays a run, and
//! one with the rest, which is fetched once the lab is live. In any other build all protocols are always loaded.

use core::any::Any;

use model::chunks::{AnyConfig, DetailsPanelChunk, QueryChunk, SimulationChunk};
use model::system::{SettingsDecoder, System};

use crate::ProtocolConfig;

const NAMES: &[&str] = ProtocolConfig::NAMES;

/// A protocol's settings, and the bytes after them.
pub type DecodedConfig<'a> = (ProtocolConfig, &'a [u8]);

/// The contents of a protocol's first module.
struct Core {
    simulation: &'static SimulationChunk,
    decode: SettingsDecoder<ProtocolConfig>,
    clone: fn(&ProtocolConfig) -> ProtocolConfig,
}

/// The contents of a protocol's second module.
struct Queries {
    queries: &'static QueryChunk,
    details: &'static DetailsPanelChunk,
    old_share_links: Option<(u8, SettingsDecoder<ProtocolConfig>)>,
}

macro_rules! core_of {
    ($krate:ident::$Protocol:ident) => {
        &const {
            Core {
                simulation: &$krate::SIMULATION,
                decode: |bytes| {
                    let (config, rest) = postcard::take_from_bytes(bytes).ok()?;
                    Some((ProtocolConfig::$Protocol(config), rest))
                },
                clone: |config| match config {
                    ProtocolConfig::$Protocol(config) => ProtocolConfig::$Protocol(config.clone()),
                    _ => unreachable!("a module is given the settings of its own protocol"),
                },
            }
        }
    };
}

macro_rules! queries_of {
    ($krate:ident::$Protocol:ident) => {
        &const {
            Queries {
                queries: &$krate::QUERIES,
                details: &$krate::DETAILS,
                old_share_links: match $krate::$Protocol::OLD_SHARE_LINKS {
                    None => None,
                    Some((last_version, _)) => Some((last_version, |bytes| {
                        let (config, rest) = $krate::$Protocol::OLD_SHARE_LINKS?.1(bytes)?;
                        Some((ProtocolConfig::$Protocol(config), rest))
                    })),
                },
            }
        }
    };
}

macro_rules! split_points {
    ($($name:ident: $krate:ident::$Protocol:ident, $queries:ident;)*) => {
        $(
            #[cfg_attr(split, wasm_split_helpers::wasm_split($name))]
            fn $name() -> &'static Core {
                core_of!($krate::$Protocol)
            }

            #[cfg_attr(split, wasm_split_helpers::wasm_split($queries))]
            fn $queries() -> &'static Queries {
                queries_of!($krate::$Protocol)
            }
        )*

        fn enter_core(name: &str) -> Option<&'static Core> {
            match name {
                $(stringify!($name) => poll_loaded($name()),)*
                _ => None,
            }
        }

        fn enter_queries(name: &str) -> Option<&'static Queries> {
            match name {
                $(stringify!($name) => poll_loaded($queries()),)*
                _ => None,
            }
        }
    };
}
crate::protocols!(split_points);

/// Goes through each protocol's module, so that the first has no code to copy the settings of them all.
impl Clone for ProtocolConfig {
    fn clone(&self) -> Self {
        (core(self.name()).expect("its module has decoded these settings").clone)(self)
    }
}

impl AnyConfig for ProtocolConfig {
    fn protocol_name(&self) -> &'static str {
        Self::name(self)
    }

    fn as_any(&self) -> &dyn Any {
        self.config()
    }

    fn as_any_mut(&mut self) -> &mut dyn Any {
        self.config_mut()
    }

    fn simulation_chunk(&self) -> Option<&'static SimulationChunk> {
        Some(core(self.name())?.simulation)
    }

    fn query_chunk(&self) -> Option<&'static QueryChunk> {
        Some(queries(self.name())?.queries)
    }

    fn details_panel_chunk(&self) -> Option<&'static DetailsPanelChunk> {
        Some(queries(self.name())?.details)
    }
}

/// Decodes a protocol's settings, as postcard, from the start of the bytes. Returns `None` if they are malformed, or
/// the protocol is not loaded.
pub fn decode_config(bytes: &[u8]) -> Option<DecodedConfig<'_>> {
    let (&nth, bytes) = bytes.split_first()?;
    (core(NAMES.get(usize::from(nth))?)?.decode)(bytes)
}

/// Decodes settings from an earlier version of share links, from 2 on. It needs both of the protocol's modules.
pub fn decode_old_config(version: u8, bytes: &[u8]) -> Option<DecodedConfig<'_>> {
    let (&nth, settings) = bytes.split_first()?;
    let name = NAMES.get(usize::from(nth)).filter(|name| core(name).is_some())?;
    match queries(name)?.old_share_links {
        Some((last_version, decode)) if version <= last_version => decode(settings),
        _ => decode_config(bytes),
    }
}

#[cfg(split)]
type Loaded<T> = core::cell::RefCell<Vec<(String, &'static T)>>;

#[cfg(split)]
thread_local! {
    static CORES: Loaded<Core> = const { Loaded::new(Vec::new()) };
    static QUERIES: Loaded<Queries> = const { Loaded::new(Vec::new()) };
}

#[cfg(split)]
fn find<T>(loaded: &Loaded<T>, name: &str) -> Option<&'static T> {
    loaded.borrow().iter().find(|(of, _)| of == name).map(|(_, module)| *module)
}

fn core(name: &str) -> Option<&'static Core> {
    #[cfg(split)]
    return CORES.with(|loaded| find(loaded, name));
    #[cfg(not(split))]
    enter_core(name)
}

fn queries(name: &str) -> Option<&'static Queries> {
    #[cfg(split)]
    return QUERIES.with(|loaded| find(loaded, name));
    #[cfg(not(split))]
    enter_queries(name)
}

/// Registers a protocol's first module, which the page has fetched. Its labs can be played from now on.
pub fn on_core_wasm_loaded(name: &str) {
    #[cfg(split)]
    if let Some(module) = enter_core(name).filter(|_| core(name).is_none()) {
        CORES.with_borrow_mut(|loaded| loaded.push((name.to_owned(), module)));
    }
    #[cfg(not(split))]
    debug_assert!(NAMES.contains(&name), "there is no protocol {name}");
}

/// Registers a protocol's second module, which the page has fetched.
pub fn on_query_wasm_loaded(name: &str) {
    #[cfg(split)]
    if QUERIES.with(|loaded| find(loaded, name)).is_none()
        && let Some(module) = enter_queries(name)
    {
        (module.queries.install_event_text)();
        QUERIES.with_borrow_mut(|loaded| loaded.push((name.to_owned(), module)));
    }
    #[cfg(not(split))]
    debug_assert!(NAMES.contains(&name), "there is no protocol {name}");
}

/// Returns the value of a split point whose module is loaded. The first poll confirms the module, and the second gets
/// the value.
#[cfg(split)]
pub fn poll_loaded<T>(future: impl Future<Output = T>) -> Option<T> {
    use core::task::{Context, Poll, Waker};

    let mut future = core::pin::pin!(future);
    let mut poll = || match future.as_mut().poll(&mut Context::from_waker(Waker::noop())) {
        Poll::Ready(value) => Some(value),
        Poll::Pending => None,
    };
    poll().or_else(poll)
}

/// Returns the value: without `--cfg split`, a split point is a plain function.
#[cfg(not(split))]
pub fn poll_loaded<T>(value: T) -> Option<T> {
    Some(value)
}
