package proglog.bench.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import proglog.Bytes;
import proglog.bench.Callers;
import proglog.bench.Figure;
import proglog.bench.Measurement;
import proglog.bench.Samples;
import proglog.bench.Scale;
import proglog.bench.Scratch;
import proglog.bench.Workload;
import proglog.bench.cluster.AppendTrace.Span;
import proglog.consensus.Main;
import proglog.grpc.RemoteLog;

/// When each step of a single append begins and how long it takes, by Flight Recorder's method
/// tracing in all nodes. For one thread only.
///
/// @param recordings where the recordings and a picture of the result are kept, if anywhere
record AppendTimeline(ClusterProvider clusters, Optional<Path> recordings) implements Measurement {

    /// The detail of a figure that says how long its step takes.
    static final String DURATION = "durationMicros";

    private static final Bytes VALUE = Bytes.wrap(Workload.noise(Workload.RECORD_BYTES));
    private static final int WARMING_CALLERS = 2;

    @Override
    public List<Figure> run(Scratch scratch, Scale scale) throws IOException, InterruptedException {
        Path folder =
                Files.createDirectories(recordings.isPresent() ? recordings.get() : scratch.next());
        List<Figure> figures =
                clusters.lend(
                        scratch, Main.class, List.of(), cluster -> measure(cluster, folder, scale));
        Files.writeString(folder.resolve("timeline.svg"), TimelinePicture.of(figures));
        return figures;
    }

    private static List<Figure> measure(BenchCluster cluster, Path folder, Scale scale)
            throws IOException, InterruptedException {
        List<String> methods =
                Arrays.stream(AppendStep.values()).map(AppendStep::method).distinct().toList();
        for (BenchNode node : cluster.nodes()) { // first, because Java compiles traced methods anew
            node.process().trace(recording(folder, node), methods);
        }
        RemoteLog warming = new RemoteLog(cluster.leader().channel());
        var _ = Callers.rate(WARMING_CALLERS, scale.warmUp(), () -> warming.append(VALUE));

        BenchNode leader = cluster.leader();
        List<Span> calls =
                append(new RemoteLog(leader.channel()), scale.rounds() * scale.syncedAppends());
        AppendTrace trace = new AppendTrace();
        for (BenchNode node : cluster.nodes()) {
            node.process().endRecording();
            trace.read(recording(folder, node), node.equals(leader));
        }
        return figures(calls, trace);
    }

    private static Path recording(Path folder, BenchNode node) {
        return folder.resolve("timeline-" + node.name() + ".jfr");
    }

    private static List<Span> append(RemoteLog log, int count) {
        List<Span> calls = new ArrayList<>();
        while (calls.size() < count) {
            Instant begin = Instant.now();
            var _ = log.append(VALUE);
            calls.add(new Span("caller", begin, Instant.now()));
        }
        return calls;
    }

    /// A figure for the whole call, then one for each step. Appends that lack a step are left out.
    static List<Figure> figures(List<Span> calls, AppendTrace trace) throws IOException {
        List<Span> whole =
                calls.stream()
                        .filter(call -> trace.stepsOf(call).size() == AppendStep.values().length)
                        .toList();
        if (whole.isEmpty()) {
            throw new IOException(
                    "no append went through all steps: timeline needs the engine jraft");
        }
        List<Figure> figures = new ArrayList<>();
        figures.add(figure("client", "client: wait for the offset", whole, whole));
        for (AppendStep step : AppendStep.values()) {
            List<Span> spans = whole.stream().map(call -> trace.stepsOf(call).get(step)).toList();
            figures.add(
                    figure(
                            step.name().toLowerCase(Locale.ROOT).replace('_', '-'),
                            step.label(),
                            spans,
                            whole));
        }
        return figures;
    }

    private static Figure figure(String name, String label, List<Span> spans, List<Span> calls) {
        double[] begins = new double[calls.size()];
        Arrays.setAll(begins, i -> spans.get(i).microsAfter(calls.get(i)));
        return Figure.of(
                "cluster-timeline-" + name,
                "%s (%s)".formatted(label, usualThread(spans)),
                "µs after the call began",
                Samples.of(begins),
                Map.of(DURATION, Samples.of(spans, Span::micros).median()));
    }

    // The thread of the majority stands in the middle.
    private static String usualThread(List<Span> spans) {
        return spans.stream().map(Span::thread).sorted().toList().get(spans.size() / 2);
    }
}
