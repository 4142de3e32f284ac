package proglog.cli.remote;

import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import proglog.cli.terminal.CommandContext;
import proglog.cli.terminal.HoldText;
import proglog.grpc.Failures;
import proglog.grpc.cli.TimeSpan;
import proglog.text.ShellCommand;
import proglog.text.StandardOutput;
import proglog.topics.v1.DescribeHoldRequest;
import proglog.topics.v1.ExpiryGrpc;
import proglog.topics.v1.ExpiryGrpc.ExpiryBlockingStub;
import proglog.topics.v1.Hold;
import proglog.topics.v1.SetHoldRequest;

/// `proglog topic expiry`: shows, extends or releases the hold on deletion by age.
@Command(
        name = "expiry",
        description =
                "Shows or changes the hold on all deletion by age, which lasts a day after a"
                        + " restore or a recovery. It covers the whole cluster: topics, the default"
                        + " log, tombstones and the offsets of groups. Limits of size still apply.",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:shown or changed",
            "1:nothing was changed: there is no majority",
            "2:wrong usage",
            "3:the change may have taken effect",
            "4:not permitted"
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  ./proglog topic expiry",
            "  ./proglog topic expiry --hold 7d",
            "  ./proglog topic expiry --release"
        })
final class TopicExpiryCommand extends ClientCommand {

    private static final Duration CALL = Duration.ofSeconds(30);
    private static final Duration SHORTEST_HOLD = Duration.ofSeconds(1);
    private static final Duration LONGEST_HOLD = Duration.ofDays(365);

    @Option(
            names = "--hold",
            paramLabel = "<time>",
            description = "Let the hold end this long from now, from 1s to 365d.")
    private Optional<String> hold = Optional.empty();

    @Option(names = "--release", description = "End the hold. What is due is deleted at once.")
    private boolean releases;

    TopicExpiryCommand(CommandContext context) {
        super(context);
    }

    @Override
    int run(ClusterConnection cluster) throws IOException {
        Hold now;
        if (releases || hold.isPresent()) {
            var request = SetHoldRequest.newBuilder().setMillis(time().toMillis()).build();
            now =
                    change(
                            "the change of the hold",
                            ShellCommand.of("./proglog topic expiry"),
                            () -> call(cluster, calls -> calls.setHold(request)));
            changed();
        } else {
            now =
                    call(
                            cluster,
                            calls -> calls.describeHold(DescribeHoldRequest.getDefaultInstance()));
        }
        out().println(HoldText.of(now).orElse("there is no hold: the cluster deletes by age"));
        StandardOutput.requireWritten(out());
        return ExitCode.OK;
    }

    private Duration time() {
        if (hold.isEmpty()) {
            return Duration.ZERO;
        }
        if (releases) {
            throw new IllegalArgumentException("give either --hold or --release");
        }
        return TimeSpan.find(hold.get())
                .filter(time ->
                        time.compareTo(SHORTEST_HOLD) >= 0 && time.compareTo(LONGEST_HOLD) <= 0)
                .orElseThrow(() ->
                        new IllegalArgumentException(
                                "--hold must be a time from 1s to 365d, not '%s'"
                                        .formatted(hold.get())));
    }

    private Hold call(ClusterConnection cluster, Function<ExpiryBlockingStub, Hold> call) {
        try {
            return call.apply(ExpiryGrpc.newBlockingStub(channel(cluster)).withDeadlineAfter(CALL));
        } catch (StatusRuntimeException failure) {
            throw Failures.of(failure);
        }
    }
}
