/// `./learn`: the workbook. It makes a reader's project, checks its stages, gives hints, and plants
/// bugs in copies of the model answer.
///
/// Start reading at [proglog.learn.Main]. It stands on the JDK alone, so that the launcher can
/// compile it by itself; what needs JUnit is in [proglog.learn.runner], in a process of its own.
@NullMarked
package proglog.learn;

import org.jspecify.annotations.NullMarked;
