package proglog.bench.rpc;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import proglog.bench.Figure;
import proglog.bench.Measurement;
import proglog.bench.Samples;
import proglog.bench.Scale;
import proglog.bench.Scratch;
import proglog.v1.ConsumeRequest;

/// Memory that a server holds for a client that requests everything and then stops reading. For one
/// thread only.
final class StalledConsumers implements Measurement {

    private static final int CLIENTS = 50;
    private static final long LOG_BYTES = 64L * 1024 * 1024;

    // Twice the largest response of the server, so the server sets the limit.
    private static final ConsumeRequest GREEDY =
            ConsumeRequest.newBuilder().setMaxBatchBytes(Integer.MAX_VALUE).build();
    private static final ConsumeRequest ONE_BY_ONE = ConsumeRequest.getDefaultInstance();

    @Override
    public List<Figure> run(Scratch scratch, Scale scale) throws IOException, InterruptedException {
        try (LogServerProcess server = LogServerProcess.start(scratch.next(), LOG_BYTES)) {
            int rounds = Math.min(scale.rounds(), 5);
            double[] batches = new double[rounds];
            double[] single = new double[rounds];
            held(server, GREEDY); // what the server's first clients make it load is not theirs
            for (int round = 0; round < rounds; round++) {
                batches[round] = held(server, GREEDY);
                single[round] = held(server, ONE_BY_ONE);
            }
            Map<String, Double> details = new LinkedHashMap<>();
            details.put("clients", (double) CLIENTS);
            details.put("oneRecordAResponseMiB", Samples.of(single).median());
            return List.of(
                    Figure.of(
                            "stalled-consumer",
                            "heap and direct memory that a server holds for a consumer that asks"
                                    + " for all it can get and stops reading",
                            "MiB",
                            Samples.of(batches),
                            details));
        }
    }

    private static double held(LogServerProcess server, ConsumeRequest request)
            throws IOException, InterruptedException {
        long before = server.restingBytes();
        try (WaitingStreams _ = WaitingStreams.open(server.address(), CLIENTS, 1, request)) {
            return (server.restingBytes() - before) / (double) (1 << 20) / CLIENTS;
        }
    }
}
