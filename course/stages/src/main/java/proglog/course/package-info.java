/// What a reader's project stands on: the interfaces that the reader implements, in this package,
/// and the checks of each chapter, in a package below it.
///
/// A check sees behaviour only. It reaches the reader's code through one abstract method, which a
/// test in the reader's project fills in, so any file format and any private design can pass.
@NullMarked
package proglog.course;

import org.jspecify.annotations.NullMarked;
