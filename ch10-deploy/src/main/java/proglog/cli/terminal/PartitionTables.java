package proglog.cli.terminal;

import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import proglog.OffsetRange;
import proglog.logs.v1.CopyInfo;
import proglog.logs.v1.LogInfo;
import proglog.topics.cluster.PartitionFigures;

/// Prints the state of partitions.
public final class PartitionTables {

    public static final String STALE =
            "this may be stale: no majority of the nodes has confirmed it";

    private static final int NAMED = 5; // of the logs with the same risk
    private static final List<String> UNITS =
            List.of("B", "KiB", "MiB", "GiB", "TiB", "PiB", "EiB");

    private PartitionTables() {}

    /// A row for each log.
    public static Table list(List<LogInfo> logs) {
        Table table = new Table("log", "offsets", "size", "leader", "replicas");
        for (LogInfo log : logs) {
            table.add(
                    List.of(
                            log.getName(),
                            knownOffsets(log),
                            knownSize(log),
                            log.getLeader().isEmpty() ? "none" : log.getLeader(),
                            replicas(log)));
        }
        return table;
    }

    /// The nodes of its replicas, with a remark on each replica that is not a voter in sync.
    public static String replicas(LogInfo log) {
        return log.getCopiesList().stream()
                .map(PartitionTables::brief)
                .collect(Collectors.joining(", "));
    }

    private static String brief(CopyInfo replica) {
        if (replica.getRole() != CopyInfo.Role.ROLE_VOTER) {
            return "%s (%s)".formatted(replica.getNode(), role(replica));
        }
        if (replica.getProblem().startsWith("it is catching up")) {
            return replica.getNode() + " (catching up)";
        }
        return replica.getNode() + (replica.getProblem().isEmpty() ? "" : " (not working)");
    }

    /// A sentence for each risk of `logs`, after the first of the logs that it concerns.
    public static List<String> risks(List<LogInfo> logs) {
        Map<String, List<String>> names = new LinkedHashMap<>();
        for (LogInfo log : logs) {
            for (String risk : List.copyOf(log.getRisksList())) {
                names.computeIfAbsent(risk, _ -> new ArrayList<>()).add(log.getName());
            }
        }
        return names.entrySet().stream()
                .map(one -> first(one.getValue()) + ": " + one.getKey())
                .toList();
    }

    private static String first(List<String> names) {
        return names.size() <= NAMED
                ? String.join(", ", names)
                : "%s and %s more"
                        .formatted(
                                String.join(", ", names.subList(0, NAMED)), names.size() - NAMED);
    }

    /// All about one log, with a row for each replica.
    public static void print(LogInfo log, PrintWriter out) {
        Table facts = new Table("log", log.getName());
        facts.add(List.of("offsets", knownOffsets(log)));
        facts.add(List.of("size", knownSize(log)));
        facts.add(List.of("keeps", kept(log)));
        facts.add(List.of("files", "logs/" + HexFormat.of().toHexDigits(log.getId())));
        settings(log).forEach(setting -> facts.add(List.of("config", setting)));
        List.copyOf(log.getRisksList()).forEach(risk -> facts.add(List.of("at risk", risk)));
        facts.print(out);
        out.println();
        Table replicas = new Table("node", "role", "next", "problem");
        for (CopyInfo replica : log.getCopiesList()) {
            replicas.add(
                    List.of(
                            replica.getNode(),
                            replica.getNode().equals(log.getLeader()) ? "leader" : role(replica),
                            replica.getProblem().isEmpty()
                                    ? String.valueOf(replica.getNext())
                                    : "-",
                            replica.getProblem()));
        }
        replicas.print(out);
    }

    private static String role(CopyInfo replica) {
        return switch (replica.getRole()) {
            case ROLE_JOINING -> "joining";
            case ROLE_LEAVING -> "leaving";
            default -> "follower";
        };
    }

    /// A warning if most replicas of `log`, which is deleted now, may not have learned of that.
    public static Optional<String> survivors(LogInfo log) {
        List<String> absent =
                log.getCopiesList().stream()
                        .filter(replica -> replica.getProblem().equals("the node is down"))
                        .map(CopyInfo::getNode)
                        .toList();
        return Optional.of(
                        "%s did not respond, and have a majority of the replicas of '%s'. If these nodes are only partitioned away, they acknowledge appends until they learn of the deletion, and those records are lost: stop these nodes or the log's producers"
                                .formatted(String.join(" and ", absent), log.getName()))
                .filter(_ -> 2 * absent.size() > log.getCopiesCount());
    }

    /// Why deleting `log` needs a confirmation; empty if it is known to have no records.
    public static Optional<String> loss(LogInfo log) {
        if (log.getLeader().isEmpty()) {
            return Optional.of("has no leader that could count its records");
        }
        return Optional.of("has the records " + offsets(log))
                .filter(_ -> log.getNext() > log.getFirst());
    }

    static OffsetRange offsets(LogInfo log) {
        return new OffsetRange(log.getFirst(), log.getNext());
    }

    public static String knownOffsets(LogInfo log) {
        return PartitionFigures.offsets(log).map(OffsetRange::toString).orElse("?");
    }

    public static String knownSize(LogInfo log) {
        return PartitionFigures.offsets(log).map(_ -> size(log.getBytes())).orElse("?");
    }

    /// Its chosen settings, each as `name=value`.
    public static List<String> settings(LogInfo log) {
        return log.getSettingsMap().entrySet().stream()
                .map(one -> one.getKey() + "=" + one.getValue())
                .sorted()
                .toList();
    }

    /// What its retention and its compaction keep.
    public static String kept(LogInfo log) {
        List<String> limits = new ArrayList<>();
        if (log.getHidesSettings()) {
            return "(not permitted)";
        }
        if (log.getRetention().getBytes() != 0) {
            limits.add("up to " + size(log.getRetention().getBytes()));
        }
        if (log.getRetention().getAgeMillis() != 0) {
            limits.add("for " + time(Duration.ofMillis(log.getRetention().getAgeMillis())));
        }
        String policy = log.getSettingsOrDefault("cleanup.policy", "delete");
        boolean expires = policy.contains("delete") && !limits.isEmpty();
        if (policy.contains("compact")) {
            return "the latest record of each key"
                    + (expires ? ", " + String.join(", and ", limits) : "");
        }
        return expires ? "records " + String.join(", and ", limits) : "all records";
    }

    private static String time(Duration time) {
        return time.equals(Duration.ofDays(time.toDays()))
                ? time.toDays() + "d"
                : time.toString().substring("PT".length()).toLowerCase(Locale.ROOT);
    }

    public static String size(long bytes) {
        int unit = (Long.SIZE - 1 - Long.numberOfLeadingZeros(Math.max(1, bytes))) / 10;
        return String.format(Locale.ROOT, "%.1f", bytes / Math.pow(1024, unit))
                        .replaceFirst("\\.0$", "")
                + " "
                + UNITS.get(unit);
    }
}
