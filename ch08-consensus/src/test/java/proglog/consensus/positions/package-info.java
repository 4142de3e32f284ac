/// Tests of their package.
@NullMarked
package proglog.consensus.positions;

import org.jspecify.annotations.NullMarked;
