package proglog.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Random;
import java.util.stream.LongStream;
import proglog.agent.ReplicaLives.Life;
import proglog.agent.ReplicaLives.Stage;

/// The process of [EveryFileCallFailsTest]. It records the calls that four replicas make in one
/// stage. Then it repeats the stage with one partition for each call that is to fail.
final class FileFaults {

    private static final int ROUND = 400; // cases at once
    private static final int ALL_SUBSETS = 4; // of up to so many names
    private static final int SOME_SUBSETS = 14; // of more names, beside all and none
    private static final String END = "the end"; // of the stage, in the place of a call

    /// The `nth` such `call` of a replica fails. In a power cut all later calls fail, too, and the
    /// unsynced names that have a bit in `lost` are lost.
    private record Fault(
            String node, boolean isCompacted, String call, int nth, OptionalLong lost) {

        @Override
        public String toString() {
            return "%s %s: %s%s #%s"
                    .formatted(
                            isCompacted ? "compacted" : "plain",
                            node.equals("a") ? "leader" : "follower",
                            lost.isPresent() ? "power cut at " : "",
                            call,
                            nth);
        }
    }

    private final ReplicaLives cluster;
    private final Stage stage;
    private final Random random;
    private final Map<Life, Fault> faults = new LinkedHashMap<>();
    private final Map<Life, WatchedDirectory> watches = new HashMap<>();
    private final Map<Life, List<String>> lostNames = new HashMap<>();
    private final Map<Life, Throwable> failures = new LinkedHashMap<>();

    private FileFaults(ReplicaLives cluster, Stage stage, Random random) {
        this.cluster = cluster;
        this.stage = stage;
        this.random = random;
    }

    /// Takes a directory, a stage, whether the power fails, a seed, and the most cases to run.
    public static void main(String[] arguments) {
        int status = 1;
        try {
            Stage stage = Stage.valueOf(arguments[1]);
            boolean cutsPower = Boolean.parseBoolean(arguments[2]);
            Random random = new Random(Long.parseLong(arguments[3]));
            ReplicaLives cluster = new ReplicaLives(Path.of(arguments[0]), stage);
            List<Fault> all = new FileFaults(cluster, stage, random).record(cutsPower);
            Collections.shuffle(all, random);
            List<Fault> chosen = all.stream().limit(Integer.parseInt(arguments[4])).toList();
            System.out.printf("RESULT %s has %s cases%n", stage, all.size());
            boolean hasPassed = true;
            for (int from = 0; from < chosen.size(); from += ROUND) {
                cluster.clear(stage);
                List<Fault> round = chosen.subList(from, Math.min(from + ROUND, chosen.size()));
                hasPassed &= new FileFaults(cluster, stage, random).run(round, cutsPower);
            }
            status = hasPassed ? 0 : 1;
        } catch (Exception | AssertionError failure) {
            System.out.println("RESULT " + failure);
            failure.printStackTrace(System.out);
        } finally {
            Runtime.getRuntime().halt(status); // closing hundreds of replicas shows nothing more
        }
    }

    private void begin(List<Fault> chosen) throws Exception {
        chosen.forEach(fault -> faults.put(new Life(fault.node(), fault.isCompacted()), fault));
        cluster.prepare(List.copyOf(faults.keySet()), stage);
    }

    private void act() throws Exception {
        faults.forEach((life, fault) ->
                watches.put(
                        life,
                        WatchedDirectory.watch(
                                cluster.directory(life, life.node),
                                fault.call(),
                                fault.nth(),
                                fault.lost().isPresent())));
        cluster.act(stage);
    }

    private WatchedDirectory watch(Life life) {
        return Objects.requireNonNull(watches.get(life));
    }

    private List<Fault> record(boolean cutsPower) throws Exception {
        List<Fault> none = new ArrayList<>();
        for (String node : List.of("a", "c")) {
            none.add(new Fault(node, false, "", 0, OptionalLong.empty()));
            none.add(new Fault(node, true, "", 0, OptionalLong.empty()));
        }
        begin(none);
        act();
        cluster.requireAll(life -> cluster.requireDone(life, stage));
        WatchedDirectory.heal();
        List<Fault> all = new ArrayList<>();
        faults.keySet().forEach(life -> all.addAll(faultsOf(life, cutsPower)));
        assertThat(watches.values().stream().flatMap(watch -> watch.trace().stream()))
                .contains(List.of("call", stage.proof));
        return all;
    }

    // A sync ends the time in which its names can be lost, so the power fails just before each.
    private List<Fault> faultsOf(Life life, boolean cutsPower) {
        List<Fault> all = new ArrayList<>();
        Map<String, Integer> counts = new HashMap<>();
        UnsyncedNames names = new UnsyncedNames(List.of());
        String call = "";
        for (List<String> line : watch(life).trace()) {
            int before = names.size();
            names.add(line);
            if (line.getFirst().equals("call")) {
                call = line.get(1);
                int nth = counts.merge(call, 1, Integer::sum);
                if (!cutsPower) {
                    all.add(
                            new Fault(
                                    life.node, life.isCompacted, call, nth, OptionalLong.empty()));
                }
            } else if (cutsPower && names.size() < before) {
                all.addAll(cuts(life, call, counts.getOrDefault(call, 0), before));
            }
        }
        if (cutsPower) {
            all.addAll(cuts(life, END, 1, names.size()));
        }
        return all;
    }

    private List<Fault> cuts(Life life, String call, int nth, int names) {
        LongStream subsets =
                names <= ALL_SUBSETS
                        ? LongStream.range(0, 1L << names)
                        : LongStream.concat(LongStream.of(0, -1), random.longs(SOME_SUBSETS));
        return subsets.mapToObj(lost ->
                        new Fault(life.node, life.isCompacted, call, nth, OptionalLong.of(lost)))
                .toList();
    }

    private boolean run(List<Fault> chosen, boolean cutsPower) throws Exception {
        begin(chosen);
        Map<Life, List<String>> tickets = new HashMap<>();
        faults.keySet().forEach(life -> tickets.put(life, cluster.tickets(life)));
        act();
        check(life -> {
            if (!cutsPower || !watch(life).hasFailed()) {
                cluster.requireDone(life, stage);
            }
        });
        // A call that a timer makes may come less often than in the recording.
        long reached =
                faults.entrySet().stream()
                        .filter(one ->
                                one.getValue().call().equals(END)
                                        || watch(one.getKey()).hasFailed())
                        .count();
        if (cutsPower) {
            cutPower();
        }
        WatchedDirectory.heal();
        check(life -> cluster.requireDone(life, stage));
        if (stage != Stage.DELETION) {
            cluster.append(1, 0);
            check(life -> cluster.requireDone(life, stage));
            check(life -> {
                if (stage != Stage.DEPARTURE || life.node.equals("a")) {
                    cluster.requireRecords(life);
                }
            });
        }
        // Its peers would hide that a replica has taken its files for lost or corrupt.
        tickets.forEach((life, before) -> {
            List<String> now = cluster.tickets(life);
            if (!before.isEmpty() && !now.isEmpty() && !now.equals(before)) {
                failures.putIfAbsent(life, new AssertionError("it has given up its files"));
            }
        });
        System.out.printf(
                "RESULT %s run, %s reached their call, %s failed%n",
                chosen.size(), reached, failures.size());
        failures.forEach((life, why) ->
                System.out.printf(
                        "RESULT %s %s (%s): %s%n",
                        faults.get(life),
                        lostNames.getOrDefault(life, List.of()),
                        life,
                        why.toString().replaceAll("\\s+", " ")));
        assertThat(reached).as("reached their call").isGreaterThanOrEqualTo(chosen.size() / 10);
        return failures.isEmpty();
    }

    private void cutPower() throws Exception {
        watches.values().forEach(WatchedDirectory::kill);
        cluster.stopWatched();
        cluster.awaitClosed();
        WatchedDirectory.heal();
        for (var one : faults.entrySet()) {
            UnsyncedNames names = new UnsyncedNames(watch(one.getKey()).trace());
            lostNames.put(one.getKey(), names.lose(one.getValue().lost().orElseThrow()));
        }
        cluster.startWatched();
    }

    private void check(ReplicaLives.Check check) {
        failures.putAll(cluster.await(check));
        cluster.abandon(failures.keySet());
    }
}
