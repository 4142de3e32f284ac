/// The log over gRPC, against bare calls. Start with [RpcBench].
@NullMarked
package proglog.bench.rpc;

import org.jspecify.annotations.NullMarked;
