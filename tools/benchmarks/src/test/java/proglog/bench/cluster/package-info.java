/// Tests of `./proglog bench cluster`.
@NullMarked
package proglog.bench.cluster;

import org.jspecify.annotations.NullMarked;
