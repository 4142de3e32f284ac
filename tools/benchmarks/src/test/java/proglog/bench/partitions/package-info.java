/// Tests of `proglog bench partitions`.
@NullMarked
package proglog.bench.partitions;

import org.jspecify.annotations.NullMarked;
