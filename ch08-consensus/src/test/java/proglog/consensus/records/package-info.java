/// Tests of their package.
@NullMarked
package proglog.consensus.records;

import org.jspecify.annotations.NullMarked;
