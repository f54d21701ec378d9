//! The integration tests of `course`, in one binary so that they are linked once.

mod grade;
mod lessons;
mod site;
