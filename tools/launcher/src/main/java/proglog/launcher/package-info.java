/// The logic of `proglog` and `learn`, for every system. `tools/launcher/README.md` has the design.
///
/// This package needs only a JDK 24, and no library. Code that runs before each command uses no
/// lambda, stream or regular expression: the first one would double the launcher's time.
@NullMarked
package proglog.launcher;

import org.jspecify.annotations.NullMarked;
