package proglog.bench.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import proglog.bench.Await;
import proglog.bench.Figure;
import proglog.bench.Measurement;
import proglog.bench.RawFiles;
import proglog.bench.Samples;
import proglog.bench.Scale;
import proglog.bench.rpc.Requests;
import proglog.bench.rpc.UnaryLoad;
import proglog.consensus.Main;
import proglog.v1.LogGrpc;
import proglog.v1.ProduceRequest;

/// Measures a follower that catches up after an outage, and the latency of a producer in the
/// meantime. For one thread only.
record FollowerCatchUp(
        BenchCluster cluster, FollowerOutage outage, Scale scale, Optional<Path> recordings) {

    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);
    private static final int MAX_ROUNDS = 4;
    private static final int WARM_UP_SHARE = 4;
    private static final int CALLS_SHARE = 8; // about as many calls as during the catch-up
    private static final int BATCH_RECORDS = 200;
    private static final int RECORD_BYTES = 1_024;

    /// The measurements of one outage.
    ///
    /// @param rate bytes per second during catch-up, from its first response on
    /// @param startMillis time from its start until its first response
    /// @param before append latency with all nodes running
    /// @param away append latency during the outage
    /// @param starting append latency until the follower's first response
    /// @param during append latency while it catches up
    record Round(
            double rate,
            double startMillis,
            Latency before,
            Latency away,
            Latency starting,
            Latency during) {}

    /// Measures a follower that was paused.
    static Measurement afterPause(ClusterProvider clusters, Optional<Path> recordings) {
        return (scratch, scale) ->
                clusters.lend(
                        scratch,
                        Main.class,
                        List.of(),
                        cluster ->
                                new FollowerCatchUp(
                                                cluster, FollowerOutage.PAUSED, scale, recordings)
                                        .run(scale.openBytes() / LongLog.BEHIND_SHARE));
    }

    /// Lets a follower catch up with `bytes` up to four times, after a smaller round to warm up the
    /// leader. The log grows by up to five times `bytes`.
    List<Figure> run(long bytes) throws IOException, InterruptedException {
        ClusterCallers.warmUp(cluster.leader().channel(), Requests.one(), scale);
        var _ = round(bytes / WARM_UP_SHARE);
        List<Round> rounds = new ArrayList<>();
        for (int i = 0; i < Math.min(MAX_ROUNDS, scale.rounds()); i++) {
            rounds.add(round(bytes));
        }
        return figures(rounds);
    }

    private Round round(long bytes) throws IOException, InterruptedException {
        cluster.awaitEqual();
        BenchNode leader = cluster.leader();
        BenchNode late = cluster.followers().getFirst();
        Latency before = latency(leader);
        outage.begin(late);
        long from = leader.next();
        leader.fill(batch(), bytes);
        Latency away = latency(leader);
        long to = leader.next();
        record(leader);
        long start = System.nanoTime();
        Latency starting = meanwhile(leader, () -> comeBack(late));
        long answered = System.nanoTime();
        long first = Math.max(from, late.next());
        Latency during = meanwhile(leader, () -> awaitAll(late, to));
        endRecording(leader);
        boolean wasFaster = first >= to;
        double seconds = RawFiles.seconds(wasFaster ? start : answered);
        double share = wasFaster ? 1 : (double) (to - first) / (to - from);
        return new Round(
                share * bytes / seconds,
                (answered - start) / 1e6,
                before,
                away,
                starting,
                wasFaster ? starting : during);
    }

    @FunctionalInterface
    private interface Step {
        void take() throws IOException, InterruptedException;
    }

    private Latency meanwhile(BenchNode leader, Step step)
            throws IOException, InterruptedException {
        try (Background appends = Background.start(leader, scale.rest())) {
            step.take();
            return appends.end();
        }
    }

    private void comeBack(BenchNode late) throws IOException, InterruptedException {
        outage.end(late);
        Await.until(
                late.name() + " answers",
                TIMEOUT,
                POLL_INTERVAL,
                () -> late.isReady() || late.next() > 0);
    }

    private static void awaitAll(BenchNode late, long next)
            throws IOException, InterruptedException {
        Await.until(
                late.name() + " has caught up", TIMEOUT, POLL_INTERVAL, () -> late.next() >= next);
    }

    private static ProduceRequest batch() {
        return Requests.batch(BATCH_RECORDS, RECORD_BYTES);
    }

    private Latency latency(BenchNode leader) {
        return Latency.of(
                UnaryLoad.micros(
                        leader.channel(),
                        LogGrpc.getProduceMethod(),
                        Requests.one(),
                        CALLS_SHARE * scale.syncedAppends()));
    }

    private void record(BenchNode leader) throws IOException, InterruptedException {
        if (recordings.isPresent()) {
            Path directory = Files.createDirectories(recordings.get());
            leader.process().record(directory.resolve("catch-up-leader.jfr"));
        }
    }

    private void endRecording(BenchNode leader) throws IOException, InterruptedException {
        if (recordings.isPresent()) {
            leader.process().endRecording();
        }
    }

    private List<Figure> figures(List<Round> rounds) throws IOException {
        Map<String, Double> rateDetails = new LinkedHashMap<>();
        Map<String, Double> p99Details = new LinkedHashMap<>();
        p99Details.put("beforeP99Micros", Samples.median(rounds, round -> round.before().p99()));
        p99Details.put("awayP99Micros", Samples.median(rounds, round -> round.away().p99()));
        p99Details.put("duringP99Micros", Samples.median(rounds, round -> round.during().p99()));
        p99Details.put("duringP50Micros", Samples.median(rounds, round -> round.during().p50()));
        if (outage == FollowerOutage.STOPPED) {
            rateDetails.put("startMillis", Samples.median(rounds, Round::startMillis));
            p99Details.put(
                    "startingP99Micros", Samples.median(rounds, round -> round.starting().p99()));
        }
        return List.of(
                Figure.of(
                        outage.figure("cluster-catch-up"),
                        "bytes of 1 KiB records that a follower %s catches up with in a second"
                                .formatted(outage.words()),
                        "MB/s",
                        Samples.of(rounds, round -> round.rate() / 1e6),
                        rateDetails),
                Figure.of(
                        outage.figure("cluster-catch-up-p99"),
                        "p99 of one caller's Produce while it does, over that before",
                        "ratio",
                        Samples.of(rounds, round -> round.during().p99() / round.before().p99()),
                        p99Details),
                cluster.memoryFigure(
                        outage.figure("cluster-memory-catch-up"), "a follower that catches up"));
    }

    /// Appends in the background, one record at a time.
    private record Background(AtomicBoolean ended, FutureTask<Latency> work)
            implements AutoCloseable {

        static Background start(BenchNode leader, Duration rest) {
            AtomicBoolean ended = new AtomicBoolean();
            FutureTask<Latency> work =
                    new FutureTask<>(() ->
                            Latency.of(
                                    UnaryLoad.microsUntil(
                                            ended,
                                            rest,
                                            leader.channel(),
                                            LogGrpc.getProduceMethod(),
                                            Requests.one())));
            Thread.ofVirtual().name("appends").start(work);
            return new Background(ended, work);
        }

        Latency end() throws IOException, InterruptedException {
            ended.set(true);
            try {
                return work.get();
            } catch (ExecutionException failure) {
                throw new IOException("an append failed", failure.getCause());
            }
        }

        @Override
        public void close() {
            ended.set(true);
        }
    }
}
