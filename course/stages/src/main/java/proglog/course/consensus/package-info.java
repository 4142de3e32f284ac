/// The checks of stages 8h to 8k, and what `./learn run 8` shows.
@NullMarked
package proglog.course.consensus;

import org.jspecify.annotations.NullMarked;
