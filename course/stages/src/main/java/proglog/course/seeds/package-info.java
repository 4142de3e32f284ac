/// Runs that are drawn from a seed, and shrunk when they fail.
///
/// A check gives [Seeds] a script. The script takes every choice from its [Draws]: the values, the
/// steps and their order, and the time between them. It calls the reader's code as it goes, and
/// throws a story as soon as a rule of the stage is broken.
///
/// The choices of a run are recorded on a [Tape]. The [Shrinker] cuts steps out of a failed run's
/// tape and lowers its values, and plays the script again with each shorter tape. So a script needs
/// no code for shrinking, but it has to make sense with any tape: each step looks at the state that
/// it meets, and the lowest choice is the plainest. Most values of a shrunk run are the plainest,
/// so that choice stands for another word each time.
@NullMarked
package proglog.course.seeds;

import org.jspecify.annotations.NullMarked;
