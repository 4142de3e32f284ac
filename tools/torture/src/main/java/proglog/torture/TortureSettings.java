package proglog.torture;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The settings of a run. Immutable.
///
/// @param seed determines the schedule and the clients' choices
/// @param kinds kinds of faults; those that the machine does not allow are left out
/// @param nodes number of regular nodes
/// @param faults number of faults after which the run ends, if set
/// @param time duration of the run otherwise
/// @param timing duration of faults and load between them
/// @param recoveryTimeout the granted time for which a recovery may stall
/// @param program the nodes' program
/// @param former the program that they run until a rolling upgrade, if there is one
/// @param budget their retention
/// @param engine the consensus engine
/// @param accessList directory of model.conf and policy.csv
/// @param logs number of partitions
/// @param goal for the recovery of a run with partitions
/// @param grows whether the run begins with the scenario of [Growth]
/// @param hasTransactions whether transactional clients run
/// @param strain idle partitions and busy cores
record TortureSettings(
        long seed,
        Set<FaultKind> kinds,
        int nodes,
        Optional<Integer> faults,
        Duration time,
        Timing timing,
        Duration recoveryTimeout,
        NodeProgram program,
        Optional<NodeProgram> former,
        DiskBudget budget,
        String engine,
        Path accessList,
        int logs,
        RecoveryGoal goal,
        boolean grows,
        boolean hasTransactions,
        Strain strain) {

    /// Rejects invalid settings.
    TortureSettings {
        kinds = Set.copyOf(kinds);
        if (nodes != 3 && nodes != 5) {
            throw new IllegalArgumentException("--nodes is %s, must be 3 or 5".formatted(nodes));
        }
        if (!List.of("jraft", "atomix", "course").contains(engine)) {
            throw new IllegalArgumentException(
                    "--engine is %s, must be jraft, atomix or course".formatted(engine));
        }
        if (faults.isPresent() && faults.get() < 1) {
            throw new IllegalArgumentException(
                    "--faults is %s, must be 1 or more".formatted(faults.get()));
        }
        if (logs < 0 || (logs > 0 && !engine.equals("jraft"))) {
            throw new IllegalArgumentException(
                    "--logs is %s, must be 0, or more with the engine jraft".formatted(logs));
        }
        if (grows && (nodes != 3 || logs == 0)) {
            throw new IllegalArgumentException("--grow needs --nodes 3, and --logs 1 or more");
        }
        if (hasTransactions && logs == 0) {
            throw new IllegalArgumentException("--transactions needs --logs 1 or more");
        }
        if (logs == 0 && (strain.idlePartitions() > 0 || strain.probeLimit().isPresent())) {
            throw new IllegalArgumentException(
                    "--idle-partitions and --probe-within need --logs 1 or more");
        }
        if (!time.isPositive()) {
            throw new IllegalArgumentException(
                    "--minutes is %s, must be 1 or more".formatted(time.toMinutes()));
        }
    }

    /// Whether the engine is the one that has backups, and copes with all kinds of faults.
    boolean isJRaft() {
        return engine.equals("jraft");
    }

    /// Whether the run checks that readiness probes respond.
    boolean watchesProbes() {
        return logs > 0 && !strain.equals(Strain.NONE);
    }

    PartitionBudget partitionBudget() {
        return new PartitionBudget(logs + goal.partitions() + strain.idlePartitions());
    }

    /// The number of regular nodes when the cluster is largest.
    int mostNodes() {
        return grows ? Growth.NODES : nodes;
    }

    /// The faults on a machine with `capabilities`. A run of a given number of faults has short
    /// ones, and therefore none of the hard episodes, which take their time.
    FaultSchedule schedule(Capabilities capabilities) {
        List<FaultKind> possible =
                FaultKind.possibleWith(capabilities.can()).stream()
                        .filter(kind -> kinds.contains(kind) && (isJRaft() || !kind.needsJRaft()))
                        .filter(kind -> kind.lackedOptions(nodes, logs).isEmpty())
                        .filter(kind -> !grows || kind.hitsOneNode())
                        .toList();
        List<EpisodePlan> hard = faults.isEmpty() && isJRaft() ? EpisodePlan.HARD : List.of();
        return FaultSchedule.of(seed, possible, hard, timing);
    }

    /// Changes the kinds of faults, their timing and the nodes' program.
    TortureSettings with(Set<FaultKind> kinds, Timing timing, NodeProgram program) {
        return new TortureSettings(
                seed,
                kinds,
                nodes,
                faults,
                time,
                timing,
                recoveryTimeout,
                program,
                former,
                budget,
                engine,
                accessList,
                logs,
                goal,
                grows,
                hasTransactions,
                strain);
    }
}
