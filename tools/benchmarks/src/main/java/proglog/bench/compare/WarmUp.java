package proglog.bench.compare;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import proglog.bench.Numbers;
import proglog.bench.Scale;
import proglog.bench.compare.ComparedLoad.Question;
import proglog.bench.compare.others.ComparedSystem;
import proglog.grpc.cli.StatusLine;

/// Runs the loads on each system until its rate is steady. For one thread only.
///
/// The clusters take turns, in rounds of at least a tenth of the limit. In a round a system runs
/// all its loads, once or several times, and its rate is the geometric mean of their first figures,
/// with times inverted. [#isSteady] judges these rates.
///
/// Time is counted for each cluster, not for each system: `kafka` and `kafka-sync` warm the same
/// JVMs, and so share one limit and one first minute. JVMs work for at least that minute, because
/// their rate can stand still for a while and then rise again.
final class WarmUp {

    /// Ends the name of a figure of the first minute.
    static final String FIRST_MINUTE = "-first-minute";

    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final int ROUNDS_IN_LIMIT = 10;
    private static final int LAST_ROUNDS = 2;
    private static final double RISE = 1.1;

    private final List<Cluster> clusters;
    private final List<ComparedLoad> loads;
    private final Scale scale;
    private final Duration limit;
    private final LongSupplier nanoTime;
    private final Map<String, String> failures = new LinkedHashMap<>(); // by system

    /// How the warm-up of a system ended.
    ///
    /// @param system its name
    /// @param seconds for which its nodes worked, for all systems that they serve
    /// @param isSteady false if the limit was reached first
    /// @param rates of its rounds, relative to the first
    record Outcome(String system, long seconds, boolean isSteady, List<Double> rates) {}

    /// The systems that share three nodes.
    private static final class Cluster {
        final List<Member> members = new ArrayList<>();
        Duration worked = Duration.ZERO;
    }

    /// A system and what it has achieved so far.
    private static final class Member {
        final ComparedSystem system;
        final List<Double> rates = new ArrayList<>();
        final Map<Question, List<Double>> firstMinute = new HashMap<>();
        boolean isPrepared;

        Member(ComparedSystem system) {
            this.system = system;
        }

        String name() {
            return system.info().name();
        }
    }

    WarmUp(
            List<ComparedSystem> systems,
            List<ComparedLoad> loads,
            Scale scale,
            Duration limit,
            LongSupplier nanoTime) {
        Map<List<Long>, Cluster> byProcesses = new LinkedHashMap<>();
        for (ComparedSystem each : systems) {
            byProcesses
                    .computeIfAbsent(each.processes(), _ -> new Cluster())
                    .members
                    .add(new Member(each));
        }
        this.clusters = List.copyOf(byProcesses.values());
        this.loads = loads;
        this.scale = scale;
        this.limit = limit;
        this.nanoTime = nanoTime;
    }

    /// Whether neither of the last two `rates` is more than a tenth above the best one before them.
    static boolean isSteady(List<Double> rates) {
        int before = rates.size() - LAST_ROUNDS;
        return before > 0
                && Collections.max(rates.subList(before, rates.size()))
                        <= RISE * Collections.max(rates.subList(0, before));
    }

    /// Returns when each cluster is steady or has finished the round in which it reached the limit.
    /// A system that fails is left out; if ours fails, the warm-up fails.
    void run(StatusLine progress) throws IOException, InterruptedException {
        while (clusters.stream().anyMatch(this::needsMore)) {
            for (Cluster cluster : clusters.stream().filter(this::needsMore).toList()) {
                Duration share = limit.dividedBy((long) ROUNDS_IN_LIMIT * cluster.members.size());
                for (Member member : List.copyOf(cluster.members)) {
                    progress.show(
                            "warming up %s: %s of at most %s s"
                                    .formatted(
                                            member.name(),
                                            cluster.worked.toSeconds(),
                                            limit.toSeconds()));
                    if (!attemptRound(cluster, member, share)) {
                        cluster.members.remove(member);
                    }
                }
            }
        }
    }

    private boolean needsMore(Cluster cluster) {
        boolean isYoung = cluster.worked.compareTo(MINUTE) < 0;
        return cluster.worked.compareTo(limit) < 0
                && cluster.members.stream().anyMatch(each -> isYoung || !isSteady(each.rates));
    }

    // Returns false if the system has failed, or takes none of the loads.
    private boolean attemptRound(Cluster cluster, Member member, Duration time)
            throws IOException, InterruptedException {
        LoadComparison.syncFileSystems();
        Duration end = cluster.worked.plus(time);
        List<Double> rates = new ArrayList<>();
        try {
            do {
                for (ComparedLoad load : loads) {
                    turn(cluster, member, load, rates);
                }
                member.isPrepared = true;
            } while (!rates.isEmpty() && cluster.worked.compareTo(end) < 0);
        } catch (IOException failure) {
            if (member.name().equals(ProglogSystem.NAME)) {
                throw failure;
            }
            failures.put(member.name(), String.valueOf(failure.getMessage()));
            return false;
        }
        rates.stream()
                .mapToDouble(Math::log)
                .average()
                .ifPresent(mean -> member.rates.add(Math.exp(mean)));
        return !rates.isEmpty();
    }

    private void turn(Cluster cluster, Member member, ComparedLoad load, List<Double> rates)
            throws IOException, InterruptedException {
        boolean isYoung = cluster.worked.compareTo(MINUTE) < 0;
        long start = nanoTime.getAsLong();
        if (!member.isPrepared) {
            load.prepare().of(member.system, scale);
        }
        double[] figures = load.measure().of(member.system, scale);
        cluster.worked = cluster.worked.plusNanos(nanoTime.getAsLong() - start);
        // A read that ends before its first record has no rate.
        if (figures.length > 0 && figures[0] > 0) {
            Question question = load.questions().getFirst();
            rates.add(question.isLessBetter() ? 1 / figures[0] : figures[0]);
            if (isYoung) {
                member.firstMinute
                        .computeIfAbsent(question, _ -> new ArrayList<>())
                        .add(figures[0]);
            }
        }
    }

    /// One for each system that has been warmed up.
    List<Outcome> outcomes() {
        List<Outcome> all = new ArrayList<>();
        for (Cluster cluster : clusters) {
            for (Member each : cluster.members) {
                List<Double> relative =
                        each.rates.stream()
                                .map(rate -> Numbers.round(rate / each.rates.getFirst()))
                                .toList();
                all.add(
                        new Outcome(
                                each.name(),
                                cluster.worked.toSeconds(),
                                isSteady(each.rates),
                                relative));
            }
        }
        return all;
    }

    /// The mean of the first figure of `load` over the turns that began in the nodes' first minute
    /// of work. Systems whose nodes have not worked that long have no result.
    Comparison firstMinute(ComparedLoad load) {
        Question question = load.questions().getFirst();
        Map<String, List<Double>> means = new LinkedHashMap<>();
        for (Cluster cluster : clusters) {
            for (Member each : cluster.members) {
                List<Double> figures = each.firstMinute.get(question);
                if (figures != null && cluster.worked.compareTo(MINUTE) >= 0) {
                    double sum = figures.stream().mapToDouble(Double::doubleValue).sum();
                    means.put(each.name(), List.of(sum / figures.size()));
                }
            }
        }
        return Comparison.of(
                new Question(
                        question.name() + FIRST_MINUTE,
                        question.text() + ", in the nodes' first minute",
                        question.unit(),
                        question.isLessBetter()),
                means);
    }

    /// The failure of each system that was left out, by its name.
    Map<String, String> failures() {
        return failures;
    }
}
