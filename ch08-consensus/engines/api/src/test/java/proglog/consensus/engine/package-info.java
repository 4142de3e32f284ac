/// Tests of what the engines share.
@NullMarked
package proglog.consensus.engine;

import org.jspecify.annotations.NullMarked;
