mod fonts;
mod placement;
mod plot;
