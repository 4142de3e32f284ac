/// Puts what the reader has written in chapters 5 to 7 around the server that a chapter runs.
///
/// A project of the main road lacks those classes, so they are found by their names.
@NullMarked
package proglog.course.layers;

import org.jspecify.annotations.NullMarked;
