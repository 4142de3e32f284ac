package proglog.agent;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import proglog.Background;
import proglog.loadbalance.NamedLog;
import proglog.loadbalance.Proglog;
import proglog.logs.v1.CopyInfo;
import proglog.logs.v1.LogInfo;

/// What tests ask about partitions.
final class TestPartitions {

    private TestPartitions() {}

    /// Where `node` keeps its copy of `log`.
    static Path directory(TestAgents agents, String node, LogInfo log) throws IOException {
        return agents.config(node)
                .data()
                .resolve("logs")
                .resolve(HexFormat.of().toHexDigits(log.getId()));
    }

    /// The names of the tickets in the `directory` of a replica that was born.
    static List<String> tickets(Path directory) {
        return List.of(
                Objects.requireNonNull(
                        directory.toFile().list((_, name) -> name.startsWith("ticket-"))));
    }

    /// Restarts `nodes` without their replicas of `log`, and waits until it has no leader.
    static void loseReplicas(TestAgents agents, Proglog client, LogInfo log, List<String> nodes)
            throws IOException {
        nodes.forEach(agents::stop);
        for (String node : nodes) {
            Path lost = agents.config(node).data().resolveSibling("lost-" + node);
            Files.move(directory(agents, node, log), lost);
            agents.launch(node);
        }
        await(
                client,
                log.getName(),
                now -> now.getLeader().isEmpty() && joining(now) == nodes.size());
    }

    private static long joining(LogInfo log) {
        return log.getCopiesList().stream()
                .filter(copy -> copy.getRole() == CopyInfo.Role.ROLE_JOINING)
                .count();
    }

    static List<String> values(NamedLog log) {
        return LongStream.range(0, log.offsets().next())
                .mapToObj(at -> log.read(at).message().value().toUtf8())
                .toList();
    }

    static List<String> nodes(LogInfo log) {
        return log.getCopiesList().stream().map(CopyInfo::getNode).toList();
    }

    static CopyInfo copy(LogInfo log, String node) {
        return log.getCopies(nodes(log).indexOf(node));
    }

    /// Waits until the log has a leader and `count` copies that vote and have all its records.
    static LogInfo awaitWhole(Proglog client, String name, int count) {
        return await(
                client,
                name,
                log ->
                        !log.getLeader().isEmpty()
                                && log.getCopiesCount() == count
                                && log.getCopiesList().stream()
                                        .allMatch(copy ->
                                                copy.getRole() == CopyInfo.Role.ROLE_VOTER
                                                        && copy.getProblem().isEmpty()
                                                        && copy.getNext() == log.getNext()));
    }

    /// Waits until the log has three replicas with all its records, and `node` leads it.
    static void awaitLedBy(Proglog client, String name, String node) {
        awaitWhole(client, name, 3);
        await(client, name, log -> log.getLeader().equals(node));
    }

    /// Returns the description that has met `condition`; the next one may not.
    static LogInfo await(Proglog client, String name, Predicate<LogInfo> condition) {
        LogInfo[] last = {LogInfo.getDefaultInstance()};
        try {
            Background.until(() -> {
                last[0] = client.logs().describe(name);
                return condition.test(last[0]);
            });
        } catch (AssertionError late) {
            throw new AssertionError("the log has stayed so:\n" + last[0], late);
        }
        return last[0];
    }
}
