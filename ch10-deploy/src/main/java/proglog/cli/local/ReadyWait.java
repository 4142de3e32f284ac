package proglog.cli.local;

import java.io.PrintWriter;
import java.net.URI;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import proglog.Deadline;
import proglog.cli.node.LocalNode;
import proglog.grpc.cli.WaitNotice;

/// Waits until nodes of a local cluster are ready, so that the next command may stop another one.
final class ReadyWait {

    private static final Duration STALL = Duration.ofSeconds(30);
    private static final Duration LIMIT = Duration.ofMinutes(5);
    private static final Duration PROBE = Duration.ofSeconds(10);
    private static final Duration PERIOD = Duration.ofMillis(50);
    private static final String NO_RESPONSE = "its admin port does not respond yet";
    private static final Pattern PROBLEM =
            Pattern.compile("\"problem\":\"((?:[^\"\\\\]++|\\\\.)*+)\"");

    private ReadyWait() {}

    /// Waits for as long as the nodes report something new, within a limit. A node that is still
    /// not ready keeps running, and `err` says so.
    static void await(List<LocalNode> nodes, PrintWriter err) {
        Deadline limit = Deadline.after(LIMIT);
        Deadline stall = Deadline.after(STALL);
        for (LocalNode node : nodes) {
            WaitNotice.waitFor(node.name() + " to be ready");
            Set<String> seen = new HashSet<>();
            Optional<String> problem = problem(node, PROBE);
            for (; problem.isPresent(); problem = problem(node, PROBE)) {
                String state = problem.get();
                WaitNotice.explainBy(_ -> state);
                if (seen.add(state) && seen.size() > 1) {
                    stall = limit.atMost(STALL);
                }
                if (!stall.pause(PERIOD)) {
                    err.printf(
                            "%s keeps running, but is not ready yet (%s): stop no other node until"
                                    + " %s responds with 200%n",
                            node.name(), state, probe(node));
                    err.flush();
                    break;
                }
            }
            stall = problem.isEmpty() ? limit.atMost(STALL) : stall;
        }
    }

    /// Whether `node` has started, whether it is ready or not.
    static boolean responds(LocalNode node) {
        return !problem(node, PROBE).equals(Optional.of(NO_RESPONSE));
    }

    /// Why `node` is not ready; empty if it is.
    static Optional<String> problem(LocalNode node, Duration timeout) {
        Optional<AdminPage> page = AdminPage.of(node, "/health/ready", timeout);
        return page.isEmpty()
                ? Optional.of(NO_RESPONSE)
                : page.filter(one -> !one.isOk()).map(one -> problems(one.text()));
    }

    private static String problems(String page) {
        return PROBLEM.matcher(page)
                .results()
                .map(found -> found.group(1))
                .distinct()
                .collect(Collectors.joining("; "));
    }

    private static URI probe(LocalNode node) {
        return URI.create(node.console() + "/health/ready");
    }
}
