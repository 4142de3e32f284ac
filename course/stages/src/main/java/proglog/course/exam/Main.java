package proglog.course.exam;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import proglog.course.ReadersRaft;
import proglog.course.WaitingThreads;
import proglog.course.Warnings;
import proglog.course.disk.SimulatedDisk;

/// Counts the rungs of the reader's node. With a directory for certificates as its argument, it
/// counts those of the secure node. The exit code is 0 if there are counts, and otherwise 1.
final class Main {

    private static final int LIMIT_MINUTES = 3;

    private Main() {}

    static void main(String[] arguments) throws InterruptedException {
        PrintStream out = System.out;
        System.setOut(System.err); // for what the reader prints
        out.println("Three rungs (ch10-deploy/exam/README.md):");
        var counting =
                new FutureTask<>(() ->
                        count(
                                arguments.length == 0
                                        ? ReadersNode.plain()
                                        : ReadersNode.secure(Path.of(arguments[0]))));
        Thread.ofPlatform().daemon().name("count").start(counting);
        try {
            counting.get(LIMIT_MINUTES, TimeUnit.MINUTES).forEach(out::println);
            System.exit(0);
        } catch (ExecutionException failure) {
            if (failure.getCause() instanceof BrokenPromise broken) {
                out.println("No rung counts. " + broken.getMessage());
            } else {
                out.print("No rung counts, because the run has ended in ");
                Objects.requireNonNullElse(failure.getCause(), failure).printStackTrace(out);
            }
        } catch (TimeoutException _) {
            out.printf(
                    "No rung counts, because the run has not ended in %s minutes.%n",
                    LIMIT_MINUTES);
            WaitingThreads.ofTheReader().forEach(out::println);
        }
        System.exit(1);
    }

    private static List<String> count(ReadersNode readers) throws IOException {
        Warnings warnings = new Warnings();
        Promises.check(readers, warnings);
        try (GatedNode node =
                GatedNode.start(readers, new SimulatedDisk(warnings), GatedRaft.Stored.NOTHING)) {
            AppendCounts appends = new AppendCounts(node, new Ledger());
            var failover =
                    new FailoverCount(
                            ReadersRaft.beside(node.running()), node.raft().electionTimeout());
            List<String> lines =
                    new ArrayList<>(
                            List.of(
                                    Rung.SYNC_ONCE.line(appends.syncs()),
                                    Rung.SHARE_AN_ENTRY.line(appends.entries()),
                                    Rung.FAIL_OVER_SOONER.line(failover.ticks())));
            warnings.all().forEach(warning -> lines.add("warning: " + warning));
            return lines;
        }
    }
}
