/// Tests of their package.
@NullMarked
package proglog.consensus.routing;

import org.jspecify.annotations.NullMarked;
