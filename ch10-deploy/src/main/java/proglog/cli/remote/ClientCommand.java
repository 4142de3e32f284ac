package proglog.cli.remote;

import io.grpc.Channel;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;
import proglog.Deadline;
import proglog.LogUnavailableException;
import proglog.OutcomeUnknownException;
import proglog.cli.terminal.CommandContext;
import proglog.grpc.cli.WaitNotice;
import proglog.loadbalance.Logs;
import proglog.logs.v1.ListLogsResponse;
import proglog.text.ShellCommand;
import proglog.text.VisibleText;

/// Base class of the commands that only a cluster serves.
@Command(mixinStandardHelpOptions = true)
abstract class ClientCommand implements Callable<Integer> {

    private static final Duration CONFIRMATION = Duration.ofSeconds(30);
    private static final Duration PERIOD = Duration.ofMillis(200);

    @Mixin private final ServerOptions server;
    @Spec private CommandSpec spec = CommandSpec.create();

    private boolean hasChanged;

    ClientCommand(CommandContext context) {
        this(new ServerOptions(context));
    }

    ClientCommand(ServerOptions server) {
        this.server = server;
    }

    /// Runs the command, and returns its exit code.
    abstract int run(ClusterConnection cluster) throws IOException;

    @Override
    public Integer call() throws IOException {
        try (ClusterConnection cluster = server.cluster()) {
            return run(cluster);
        } finally {
            if (hasChanged) {
                WaitNotice.end();
                note("changed " + server.description());
            }
        }
    }

    /// Notes that the command has changed the cluster. At its end, even after a failure, the
    /// command then says which cluster that is, because a variable or a running local cluster may
    /// have chosen it.
    final void changed() {
        hasChanged = true;
    }

    /// The channel of `cluster`, with the headers that each call is to have.
    Channel channel(ClusterConnection cluster) {
        return server.withHeaders(cluster.channel());
    }

    /// Standard output. It ends the command's wait, since a write may block on the reader.
    PrintWriter out() {
        WaitNotice.end();
        return spec.commandLine().getOut();
    }

    PrintWriter err() {
        return spec.commandLine().getErr();
    }

    /// Waits for `what`, which `request` asks for. A failure says whether the work may go on, and
    /// if so, that the command `check` shows the result.
    static <T> T change(String what, ShellCommand check, Supplier<T> request) {
        WaitNotice.waitFor(what);
        try {
            return request.get();
        } catch (OutcomeUnknownException unknown) {
            throw new OutcomeUnknownException(
                    "%s; the cluster may still complete %s%s"
                            .formatted(unknown.getMessage(), what, check.hint(", see ")),
                    unknown);
        } catch (LogUnavailableException unavailable) {
            throw unavailable.getClass() == LogUnavailableException.class // not a rejection
                    ? new LogUnavailableException(
                            "%s has not begun: %s".formatted(what, unavailable.getMessage()),
                            unavailable)
                    : unavailable;
        }
    }

    /// Like [#change], for a request without a result.
    static void perform(String what, ShellCommand check, Runnable request) {
        var _ =
                change(
                        what,
                        check,
                        () -> {
                            request.run();
                            return what;
                        });
    }

    /// The logs, as a majority of the nodes has confirmed them. A slow majority is waited for.
    static ListLogsResponse confirmedLogs(Logs logs) throws IOException {
        Deadline deadline = Deadline.after(CONFIRMATION);
        ListLogsResponse all = logs.list();
        while (all.getIsStale()) {
            WaitNotice.waitFor("a majority of the nodes to confirm the list of logs");
            if (!deadline.pause(PERIOD)) {
                throw new IOException(
                        "the logs cannot be listed without a majority of the nodes, so nothing was"
                                + " changed: start the missing nodes");
            }
            all = logs.list();
        }
        return all;
    }

    /// Tells the user something beside the result, on standard error.
    void note(String text) {
        err().println("proglog: " + VisibleText.line(text));
    }
}
