package proglog.bench.cluster;

import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.stub.ClientCalls;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import proglog.bench.Callers;
import proglog.bench.Figure;
import proglog.bench.Measurement;
import proglog.bench.Rounds;
import proglog.bench.Scale;
import proglog.bench.Scratch;
import proglog.bench.rpc.Requests;
import proglog.bench.rpc.StreamLoad;
import proglog.v1.LogGrpc;
import proglog.v1.ProduceRequest;

/// Appends of batches to the leader, on one stream and by waiting callers, compared with the bare
/// engine. For one thread only.
record ClusterBatches(ClusterProvider clusters) implements Measurement {

    private static final int IN_FLIGHT = 32;
    private static final int CALLERS = 8;
    private static final int SMALL_RECORDS = 1_000;
    private static final int LARGE_BYTES = 1_024;
    private static final int LARGE_RECORDS = 100;

    private static final int STREAM = 0;
    private static final int UNARY = 1;
    private static final int BARE = 2;
    private static final int LARGE_STREAM = 3;
    private static final int LARGE_UNARY = 4;
    private static final int LARGE_BARE = 5;

    @Override
    public List<Figure> run(Scratch scratch, Scale scale) throws IOException, InterruptedException {
        return clusters.lendBoth(
                "batches",
                scratch,
                both -> {
                    ManagedChannel leader = both.cluster().leader().channel();
                    ProduceRequest small = Requests.batch(SMALL_RECORDS);
                    ProduceRequest large = Requests.batch(LARGE_RECORDS, LARGE_BYTES);
                    Rounds turns =
                            Rounds.afterWarmUp(
                                    scale,
                                    () -> stream(leader, small, scale),
                                    () -> unary(leader, small, scale),
                                    () -> bare(both.bare(), small, scale),
                                    () -> stream(leader, large, scale),
                                    () -> unary(leader, large, scale),
                                    () -> bare(both.bare(), large, scale));
                    both.endRecording();
                    return figures(turns, both.cluster());
                });
    }

    // No more than a quarter of what a round appends.
    private static int inFlight(ProduceRequest batch, Scale scale) {
        return Math.clamp(scale.appendBytes() / 4 / batch.getSerializedSize(), 1, IN_FLIGHT);
    }

    private static double stream(ManagedChannel leader, ProduceRequest batch, Scale scale)
            throws IOException, InterruptedException {
        return batch.getValuesCount()
                * StreamLoad.rate(
                        leader,
                        LogGrpc.getProduceStreamMethod(),
                        batch,
                        inFlight(batch, scale),
                        scale.syncTime());
    }

    private static double unary(ManagedChannel leader, ProduceRequest batch, Scale scale)
            throws IOException, InterruptedException {
        return batch.getValuesCount()
                * Callers.rate(
                        Math.min(CALLERS, inFlight(batch, scale)),
                        scale.syncTime(),
                        () -> {
                            var _ =
                                    ClientCalls.blockingUnaryCall(
                                            leader,
                                            LogGrpc.getProduceMethod(),
                                            CallOptions.DEFAULT,
                                            batch);
                        });
    }

    private static double bare(BareEngine bare, ProduceRequest batch, Scale scale)
            throws IOException, InterruptedException {
        return batch.getValuesCount()
                * bare.rate(Requests.commandBytes(batch), inFlight(batch, scale), scale.syncTime());
    }

    private static List<Figure> figures(Rounds turns, BenchCluster cluster) throws IOException {
        return List.of(
                Figure.of(
                        "cluster-batched-rate",
                        "100-byte records in batches to the leader of three, on one ProduceStream",
                        "records/s",
                        turns.samples(row -> row[STREAM]),
                        Map.of(
                                "unaryRecordsPerSecond", turns.median(UNARY),
                                "bareRecordsPerSecond", turns.median(BARE),
                                "recordsPerBatch", (double) SMALL_RECORDS)),
                ratio("cluster-batched-engine", "the same", turns, STREAM, BARE),
                ratio(
                        "cluster-unary-engine",
                        "the same by 8 callers of Produce",
                        turns,
                        UNARY,
                        BARE),
                Figure.of(
                        "cluster-large-engine",
                        "1 KiB records in batches of 100 on one ProduceStream, over the bare"
                                + " engine with the same batches",
                        "ratio",
                        turns.ratios(LARGE_STREAM, LARGE_BARE),
                        Map.of(
                                "recordsPerSecond", turns.median(LARGE_STREAM),
                                "unaryRecordsPerSecond", turns.median(LARGE_UNARY),
                                "bareRecordsPerSecond", turns.median(LARGE_BARE))),
                cluster.memoryFigure("cluster-memory-batched", "these batches"));
    }

    private static Figure ratio(String name, String what, Rounds turns, int ours, int bare) {
        return Figure.of(
                name,
                what + ", over the bare engine with the same batches",
                "ratio",
                turns.ratios(ours, bare),
                Map.of());
    }
}
