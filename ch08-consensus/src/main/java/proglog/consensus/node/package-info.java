/// Parts of a whole node: its health, its time-outs as users type them, and its last step as
/// leader. Start with [NodeChecks].
@NullMarked
package proglog.consensus.node;

import org.jspecify.annotations.NullMarked;
