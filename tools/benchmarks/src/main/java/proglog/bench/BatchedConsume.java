package proglog.bench;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import proglog.CommitLog;
import proglog.grpc.RemoteLog;
import proglog.storage.SegmentedLog;
import proglog.storage.SyncPolicy;

/// Reads a log from front to back over ConsumeStream: as messages, and record by record through a
/// cursor. For one thread only.
final class BatchedConsume implements Measurement {

    private static final int MESSAGES = 0;
    private static final int CURSOR = 1;
    private static final int PLAIN_MESSAGES = 2;
    private static final int PLAIN_CURSOR = 3;
    private static final int DIRECT = 4;

    @Override
    public List<Figure> run(Scratch scratch, Scale scale) throws IOException, InterruptedException {
        try (LoopbackTls tls = LoopbackTls.create(scratch.next());
                SegmentedLog log = Workload.open(scratch.next(), scale, SyncPolicy.ROLL);
                ServedLog secured = ServedLog.secured(log, tls);
                ServedLog plain = ServedLog.plain(log)) {
            Workload.fill(log, scale.appendBytes());
            long records = log.offsets().next();
            return figures(
                    Rounds.afterWarmUp(
                            scale,
                            () -> ConsumeLoad.rate(secured.channel(), records),
                            () -> followed(new RemoteLog(secured.channel()), records),
                            () -> ConsumeLoad.rate(plain.channel(), records),
                            () -> followed(new RemoteLog(plain.channel()), records),
                            () -> followed(log, records)));
        }
    }

    private static double followed(CommitLog log, long records) throws InterruptedException {
        return records / SequentialRead.read(log, records);
    }

    private static List<Figure> figures(Rounds turns) {
        return List.of(
                Figure.of(
                        "consume-batched",
                        "100-byte records in batches on one ConsumeStream, TLS, as messages",
                        "records/s",
                        turns.samples(row -> row[MESSAGES]),
                        Threshold.atLeast(2_000_000),
                        Map.of("plainRecordsPerSecond", turns.median(PLAIN_MESSAGES))),
                Figure.of(
                        "consume-followed",
                        "the same, record by record through the cursor of a RemoteLog",
                        "records/s",
                        turns.samples(row -> row[CURSOR]),
                        Threshold.atLeast(2_000_000),
                        Map.of(
                                "plainRecordsPerSecond", turns.median(PLAIN_CURSOR),
                                "directRecordsPerSecond", turns.median(DIRECT))));
    }
}
