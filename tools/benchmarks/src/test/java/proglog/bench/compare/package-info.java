/// Tests of `./proglog bench compare`.
@NullMarked
package proglog.bench.compare;

import org.jspecify.annotations.NullMarked;
