/// Tests of `./proglog bench rpc`.
@NullMarked
package proglog.bench.rpc;

import org.jspecify.annotations.NullMarked;
