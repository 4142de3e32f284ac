/// What the engines share: none of it knows which library, or whose Raft, is behind it.
@NullMarked
package proglog.consensus.engine;

import org.jspecify.annotations.NullMarked;
