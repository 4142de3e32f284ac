package proglog.bench.compare;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import proglog.bench.MachineInfo;
import proglog.bench.Scale;
import proglog.bench.Scratch;
import proglog.bench.SourceCommit;
import proglog.bench.Workload;
import proglog.bench.compare.events.EventLoad;
import proglog.bench.compare.events.Profiler;
import proglog.bench.compare.others.ComparedSystem;
import proglog.bench.compare.others.Encryption;
import proglog.bench.compare.others.OtherSystems;
import proglog.bench.compare.others.ServerPrograms;
import proglog.bench.compare.others.SystemInfo;
import proglog.bench.rpc.LoopbackTls;
import proglog.grpc.StatusLine;
import proglog.security.TlsFiles;

/// Runs a comparison: starts all systems, measures each load, and stops them.
///
/// @param directory where the files go
/// @param scale how much is measured
/// @param loads their names
/// @param systems the others' names
/// @param isPlain whether the others use no TLS; ours always does
/// @param warmUp how long each system works before anything is measured
/// @param kills how often the leader of each is killed
/// @param checkout another version of ours that takes part
/// @param profiler profiles one more turn of each event load
/// @param json gets the report so far after each load, so that a run that is cut short leaves one
/// @param progress shows the current load
record CompareRun(
        Path directory,
        Scale scale,
        List<String> loads,
        List<String> systems,
        boolean isPlain,
        Duration warmUp,
        int kills,
        Optional<Path> checkout,
        Optional<Profiler> profiler,
        Optional<Path> json,
        StatusLine progress) {

    private static final long DISK_BYTES = 24L << 30; // all systems, three copies each
    private static final Duration PROFILE_TIME = Duration.ofSeconds(3);

    CompareReport run() throws IOException, InterruptedException {
        try (Scratch scratch = Scratch.create(directory, DISK_BYTES)) {
            MachineInfo machine = MachineInfo.here(directory);
            String commit = SourceCommit.current();
            progress.show("starting");
            try (ProglogSystem ours = hasOnlyEvents() ? null : ProglogSystem.start(scratch.next());
                    ProglogSystem earlier =
                            checkout.isPresent() && !hasOnlyEvents()
                                    ? ProglogSystem.start(scratch.next(), checkout.get())
                                    : null;
                    OtherSystems others =
                            OtherSystems.start(
                                    ServerPrograms.here(),
                                    scratch.next(),
                                    encryption(scratch.next()),
                                    Set.copyOf(systems))) {
                List<ComparedSystem> all = new ArrayList<>();
                if (ours != null) {
                    all.add(ours);
                }
                if (earlier != null) {
                    all.add(earlier);
                }
                all.addAll(others.contenders());
                return compare(scratch, all, new LinkedHashMap<>(others.absent()), commit, machine);
            }
        } finally {
            progress.close();
        }
    }

    // Then our own client has nothing to do.
    private boolean hasOnlyEvents() {
        return EventLoads.all().keySet().containsAll(loads);
    }

    private Encryption encryption(Path certificates) throws IOException {
        if (isPlain) {
            return Encryption.none();
        }
        LoopbackTls.create(certificates).close();
        return Encryption.mutualTls(TlsFiles.in(certificates, "peer"));
    }

    private CompareReport compare(
            Scratch scratch,
            List<ComparedSystem> contenders,
            Map<String, String> absent,
            String commit,
            MachineInfo machine)
            throws IOException, InterruptedException {
        List<Comparison> comparisons = new ArrayList<>();
        int number = 0;
        List<EventLoad> events = EventLoads.among(loads);
        if (!hasOnlyEvents()) {
            warmUp(contenders, ComparedLoad.warmUpBatches(warmUp), absent);
        }
        for (Map.Entry<String, ComparedLoad> load : ComparedLoad.all().entrySet()) {
            if (!events.isEmpty() && load.getKey().equals(events.getFirst().name())) {
                warmUp(contenders, EventLoads.warmUp(events, warmUp), absent);
            }
            if (loads.contains(load.getKey())) {
                progress.show("[%s/%s] %s".formatted(++number, loads.size(), load.getKey()));
                boolean isSeldom = load.getValue().rounds() == ComparedLoad.Frequency.SELDOM;
                LoadComparison comparison =
                        new LoadComparison(
                                contenders,
                                load.getValue(),
                                isSeldom ? scale.withRounds(kills) : scale);
                comparisons.addAll(comparison.run());
                comparison
                        .failures()
                        .forEach((name, why) -> absent.put(name + " " + load.getKey(), why));
                if (json.isPresent()) {
                    var entrants =
                            contenders.stream()
                                    .map(each -> entrant(each.info(), SyncCalls.UNSEEN))
                                    .toList();
                    var soFar =
                            CompareReport.of(
                                    isPlain, scale, commit, machine, entrants, absent, comparisons);
                    Files.writeString(json.get(), soFar.toJson() + System.lineSeparator());
                }
                if (profiler.isPresent() && comparison.failures().isEmpty()) {
                    profile(contenders, load.getKey(), profiler.get());
                }
            }
            if (load.getKey().equals(ComparedLoad.AFTER_BATCHES) && !hasOnlyEvents()) {
                warmUp(contenders, ComparedLoad.warmUpRest(warmUp), absent);
            }
        }
        List<CompareReport.Entrant> entrants = new ArrayList<>();
        for (ComparedSystem each : contenders) {
            entrants.add(entrant(each.info(), syncs(each, scratch.next())));
        }
        return CompareReport.of(isPlain, scale, commit, machine, entrants, absent, comparisons);
    }

    private static void profile(List<ComparedSystem> contenders, String name, Profiler profiler)
            throws IOException, InterruptedException {
        for (EventLoad load : EventLoads.among(List.of(name))) {
            for (ComparedSystem each : contenders) {
                if (each.events().isPresent()) {
                    each.events().get().profile(load, PROFILE_TIME, profiler, each.info().name());
                }
            }
        }
    }

    private void warmUp(
            List<ComparedSystem> contenders, ComparedLoad work, Map<String, String> absent)
            throws IOException, InterruptedException {
        progress.show("warming up, for up to %s s each".formatted(warmUp.toSeconds()));
        LoadComparison turns = new LoadComparison(contenders, work, scale.withRounds(1));
        var _ = turns.run();
        turns.failures().forEach((name, why) -> absent.put(name + " warm-up", why));
    }

    private double syncs(ComparedSystem contender, Path directory)
            throws IOException, InterruptedException {
        return hasOnlyEvents()
                ? SyncCalls.UNSEEN
                : SyncCalls.perAppend(contender, Workload.noise(Workload.RECORD_BYTES), directory);
    }

    private CompareReport.Entrant entrant(SystemInfo info, double syncs) {
        return new CompareReport.Entrant(
                info.name(),
                info.version(),
                info.name().equals(ProglogSystem.NAME)
                        ? info.settings()
                        : (isPlain ? "no TLS; " : "mutual TLS; ") + info.settings(),
                info.isSynced(),
                info.synced(),
                syncs);
    }
}
