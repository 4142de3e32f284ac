package proglog.bench.compare;

import java.io.IOException;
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
        StatusLine progress) {

    private static final long DISK_BYTES = 24L << 30; // all systems, three copies each

    CompareReport run() throws IOException, InterruptedException {
        try (Scratch scratch = Scratch.create(directory, DISK_BYTES)) {
            MachineInfo machine = MachineInfo.here(directory);
            String commit = SourceCommit.current();
            progress.show("starting");
            try (ProglogSystem ours = ProglogSystem.start(scratch.next());
                    ProglogSystem earlier =
                            checkout.isPresent()
                                    ? ProglogSystem.start(scratch.next(), checkout.get())
                                    : null;
                    OtherSystems others =
                            OtherSystems.start(
                                    ServerPrograms.here(),
                                    scratch.next(),
                                    encryption(scratch.next()),
                                    Set.copyOf(systems))) {
                List<ComparedSystem> all = new ArrayList<>();
                all.add(ours);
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
        warmUp(contenders, ComparedLoad.warmUpBatches(warmUp));
        for (Map.Entry<String, ComparedLoad> load : ComparedLoad.all().entrySet()) {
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
            }
            if (load.getKey().equals(ComparedLoad.AFTER_BATCHES)) {
                warmUp(contenders, ComparedLoad.warmUpRest(warmUp));
            }
        }
        List<CompareReport.Entrant> entrants = new ArrayList<>();
        for (ComparedSystem each : contenders) {
            entrants.add(entrant(each, scratch.next()));
        }
        return CompareReport.of(isPlain, scale, commit, machine, entrants, absent, comparisons);
    }

    private void warmUp(List<ComparedSystem> contenders, ComparedLoad work)
            throws IOException, InterruptedException {
        progress.show("warming up, for up to %s s each".formatted(warmUp.toSeconds()));
        var _ = new LoadComparison(contenders, work, scale.withRounds(1)).run();
    }

    private CompareReport.Entrant entrant(ComparedSystem contender, Path directory)
            throws IOException, InterruptedException {
        SystemInfo info = contender.info();
        return new CompareReport.Entrant(
                info.name(),
                info.version(),
                info.name().equals(ProglogSystem.NAME)
                        ? info.settings()
                        : (isPlain ? "no TLS; " : "mutual TLS; ") + info.settings(),
                info.isSynced(),
                info.synced(),
                SyncCalls.perAppend(contender, Workload.noise(Workload.RECORD_BYTES), directory));
    }
}
