/// Tests of `./proglog bench storage`.
@NullMarked
package proglog.bench.storage;

import org.jspecify.annotations.NullMarked;
