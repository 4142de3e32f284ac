/// What all commands share: the environment and the streams ([CommandContext]), a [Table] for their
/// output, and error messages. Start with [CommandErrors], which has the exit codes.
///
/// **Invariant.** A command that fails says why on standard error, and ends with an exit code that
/// scripts can rely on.
@NullMarked
package proglog.cli.terminal;

import org.jspecify.annotations.NullMarked;
