/// The checks of stages 8h to 8k, and what `./learn run 8` shows. The tests of stages 8a to 8g are
/// those of chapter 8's tasks, which `./learn new` copies into the project.
@NullMarked
package proglog.course.consensus;

import org.jspecify.annotations.NullMarked;
