/// How a node with an empty disk gets its vote back, or bootstraps a cluster. Start with [Rejoin].
@NullMarked
package proglog.consensus.rejoin;

import org.jspecify.annotations.NullMarked;
