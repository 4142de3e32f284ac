package proglog.bench.compare;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import proglog.bench.MachineInfo;
import proglog.bench.Scale;
import proglog.bench.Scratch;
import proglog.bench.SourceCommit;
import proglog.bench.Workload;
import proglog.bench.compare.events.EventLoad;
import proglog.bench.compare.others.ComparedSystem;
import proglog.bench.compare.others.Encryption;
import proglog.bench.compare.others.OtherSystems;
import proglog.bench.compare.others.ServerPrograms;
import proglog.bench.compare.others.SystemInfo;
import proglog.bench.rpc.LoopbackTls;
import proglog.grpc.cli.StatusLine;
import proglog.security.TlsFiles;

/// Runs a comparison: starts all systems, warms them up, measures each load, and stops them.
///
/// @param directory where the files go
/// @param scale how much is measured
/// @param loads their names
/// @param systems the others' names
/// @param isPlain whether the others use no TLS; ours always does
/// @param warmUp the longest time that a cluster works before anything is measured
/// @param kills how often the leader of each is killed
/// @param checkout another version of ours that takes part
/// @param hold keeps the nodes under each load after it has been measured
/// @param json gets the report so far after each load, so that a run that is cut short leaves one
/// @param err is told at once when the machine is busy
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
        Optional<Hold> hold,
        Optional<Path> json,
        PrintWriter err,
        StatusLine progress) {

    private static final long DISK_BYTES = 24L << 30; // all systems, three copies each
    private static final long WARM_UP_BYTES_PER_SECOND = 80L << 20; // a run with 300 s took 47 GiB
    private static final Duration LOOK_AT_MACHINE = Duration.ofSeconds(2);
    private static final double WARM_UP_TURN = 1.0 / 3; // so that several rounds fit the limit

    CompareReport run() throws IOException, InterruptedException {
        long bytes = DISK_BYTES + warmUp.toSeconds() * WARM_UP_BYTES_PER_SECOND;
        try (Scratch scratch = Scratch.create(directory, bytes)) {
            MachineInfo machine = MachineInfo.here(directory);
            Findings findings =
                    new Findings(SourceCommit.current(), machine, lookAtMachine(machine));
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
                                    Set.copyOf(systems),
                                    checkout)) {
                List<ComparedSystem> all = new ArrayList<>();
                if (ours != null) {
                    all.add(ours);
                }
                if (earlier != null) {
                    all.add(earlier);
                }
                all.addAll(others.contenders());
                findings.absent.putAll(others.absent());
                return compare(scratch, all, findings);
            }
        } finally {
            progress.close();
        }
    }

    // Returns how much of the machine other programs use, and says so if that is too much.
    private double lookAtMachine(MachineInfo machine) throws IOException, InterruptedException {
        OtherWork before = OtherWork.now();
        Thread.sleep(LOOK_AT_MACHINE);
        double percent = OtherWork.now().percentSince(before);
        new Conditions(percent, OtherWork.UNKNOWN, List.of())
                .busyNotice(machine)
                .ifPresent(err::println);
        err.flush();
        return percent;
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
            Scratch scratch, List<ComparedSystem> contenders, Findings findings)
            throws IOException, InterruptedException {
        Map<String, ComparedLoad> chosen = ComparedLoad.all();
        chosen.keySet().retainAll(loads);
        ComparedLoad cold = chosen.remove(ComparedLoad.AFTER_BATCHES);
        if (cold != null) {
            measure(contenders, ComparedLoad.AFTER_BATCHES, cold, findings);
        }
        Map<String, Comparison> firstMinute =
                chosen.isEmpty() ? Map.of() : warmUp(contenders, chosen, findings);
        int number = 0;
        for (Map.Entry<String, ComparedLoad> load : chosen.entrySet()) {
            progress.show("[%s/%s] %s".formatted(++number, chosen.size(), load.getKey()));
            // After the cold load, the warm-up's first minute is not that of the nodes.
            if (cold == null && firstMinute.containsKey(load.getKey())) {
                findings.comparisons.add(firstMinute.get(load.getKey()));
            }
            measure(contenders, load.getKey(), load.getValue(), findings);
        }
        List<CompareReport.Entrant> entrants = new ArrayList<>();
        for (ComparedSystem each : contenders) {
            entrants.add(entrant(each.info(), syncs(each, scratch.next())));
        }
        return report(entrants, findings);
    }

    // Returns the rates of the first minute by load: for the first of the event loads, and for the
    // batches of each system's own client.
    private Map<String, Comparison> warmUp(
            List<ComparedSystem> contenders, Map<String, ComparedLoad> chosen, Findings findings)
            throws IOException, InterruptedException {
        Map<String, ComparedLoad> work = new LinkedHashMap<>(chosen);
        work.values().removeIf(load -> load.rounds() != ComparedLoad.Frequency.OFTEN);
        if (work.isEmpty()) {
            work = ComparedLoad.all();
            work.keySet().retainAll(List.of(ComparedLoad.BATCHES));
        }
        WarmUp turns =
                new WarmUp(
                        contenders,
                        List.copyOf(work.values()),
                        scale.withTurnsTimes(WARM_UP_TURN),
                        warmUp,
                        System::nanoTime);
        OtherWork before = OtherWork.now();
        turns.run(progress);
        findings.addOtherWorkSince(before);
        findings.warmUps = turns.outcomes();
        turns.failures().forEach((name, why) -> findings.absent.put(name + " warm-up", why));

        List<String> shown =
                Stream.concat(
                                Stream.of(ComparedLoad.BATCHES),
                                EventLoads.among(loads).stream().limit(1).map(EventLoad::name))
                        .toList();
        Map<String, Comparison> firstMinute = new LinkedHashMap<>();
        work.forEach((name, load) -> firstMinute.put(name, turns.firstMinute(load)));
        firstMinute.keySet().retainAll(shown);
        firstMinute.values().removeIf(each -> each.results().isEmpty());
        return firstMinute;
    }

    private void measure(
            List<ComparedSystem> contenders, String name, ComparedLoad load, Findings findings)
            throws IOException, InterruptedException {
        boolean isSeldom = load.rounds() == ComparedLoad.Frequency.SELDOM;
        LoadComparison comparison =
                new LoadComparison(contenders, load, isSeldom ? scale.withRounds(kills) : scale);
        OtherWork before = OtherWork.now();
        findings.comparisons.addAll(comparison.run());
        boolean isRepeated = load.rounds() == ComparedLoad.Frequency.OFTEN;
        if (isRepeated) { // the others can end within a few clock ticks
            findings.addOtherWorkSince(before);
        }
        comparison
                .failures()
                .forEach((system, why) -> findings.absent.put(system + " " + name, why));
        if (json.isPresent()) {
            var entrants =
                    contenders.stream()
                            .map(each -> entrant(each.info(), SyncCalls.UNSEEN))
                            .toList();
            Files.writeString(
                    json.get(), report(entrants, findings).toJson() + System.lineSeparator());
        }
        if (hold.isPresent() && isRepeated && comparison.failures().isEmpty()) {
            progress.close();
            for (ComparedSystem each : contenders) {
                hold.get().run(each, name, load, scale);
            }
        }
    }

    /// What the run has found so far.
    private static final class Findings {
        final String commit;
        final MachineInfo machine;
        final double otherWorkBefore;
        final Map<String, String> absent = new LinkedHashMap<>();
        final List<Comparison> comparisons = new ArrayList<>();
        double otherWorkDuring = OtherWork.UNKNOWN;
        List<WarmUp.Outcome> warmUps = List.of();

        Findings(String commit, MachineInfo machine, double otherWorkBefore) {
            this.commit = commit;
            this.machine = machine;
            this.otherWorkBefore = otherWorkBefore;
        }

        void addOtherWorkSince(OtherWork before) throws IOException {
            otherWorkDuring = Math.max(otherWorkDuring, OtherWork.now().percentSince(before));
        }
    }

    private CompareReport report(List<CompareReport.Entrant> entrants, Findings findings) {
        return CompareReport.of(
                isPlain,
                scale,
                findings.commit,
                findings.machine,
                new Conditions(
                        findings.otherWorkBefore, findings.otherWorkDuring, findings.warmUps),
                entrants,
                findings.absent,
                findings.comparisons);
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
