//! Charts as functions from data to a picture, independent of any page.
//!
//! A chart is a plain struct of numbers, such as [`BiasMatrix`]. It implements [`Chart`]: it reports its height for a
//! given width, draws itself with a [`Pen`], and provides a [`Description`], a sentence and a table that convey the
//! same without the picture.
//!
//! ```text
//!  data ──> Chart::draw ──> Pen ──> plotters' drawing area ──┬──> SvgBackend        SVG text, inline or as a file
//!    │                                                       └──> ThemedBackend<B>  any other backend, such as a canvas
//!    └────> Chart::description ──> a sentence and a table, in English or Chinese
//! ```
//!
//! **Colours are tokens.** A chart draws in [`Ink`], never in a literal colour. In a page the SVG has
//! `fill="var(--high)"`, so a change of theme recolours every picture without a redraw and without a `style` attribute
//! (which the site's content security policy forbids). In a saved file, and on a canvas, an ink resolves to the colour
//! of a [`Theme`].
//!
//! **Conventions.** Lengths are CSS pixels, x to the right, y downwards. A chart is drawn for a width and never scaled
//! down: text is 12 px or more at any width from 280 px up. In a matrix, rows are elements and columns are final
//! positions, both counted from 0. A share is a fraction of 1. A double line marks the fair share.
//!
//! **Out of scope.** No chart grammar, no legends that a sentence can replace, no hover: an interactive chart exposes
//! its layout ([`MatrixLayout`]) and the page handles the pointer.

mod chart;
mod description;

mod bias_key;
mod bias_matrix;
mod chi_squared;
mod experiment;
mod first_position;
mod permutations;
mod servers;
mod sparkline;
mod threads;

mod ink;
mod number;
mod pen;
mod scale;
mod spreadsheet;
mod svg;
mod text_width;
mod themed_backend;

pub use bias_key::BiasKey;
pub use bias_matrix::{BiasMatrix, MatrixLayout};
pub use chart::{Chart, drawn, file, paint, svg};
pub use chi_squared::ChiSquared;
pub use description::{Description, Lang, Table};
pub use experiment::{ExperimentChart, Spot};
pub use first_position::FirstPosition;
pub use ink::{Ink, Theme};
pub use number::{count, grouped, percent, share, share_tight, times};
pub use pen::{Anchor, Pen, TextFormat};
pub use permutations::Permutations;
pub use servers::Servers;
pub use sparkline::Sparkline;
pub use spreadsheet::{Field, csv_line, csv_start};
pub use svg::{Paint, SvgBackend};
pub use text_width::width_of;
pub use themed_backend::ThemedBackend;
pub use threads::{Swatch, Threads};
