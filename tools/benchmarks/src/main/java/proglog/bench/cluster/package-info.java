/// Three nodes, against the bare Raft engine. Start with [ClusterBench].
@NullMarked
package proglog.bench.cluster;

import org.jspecify.annotations.NullMarked;
