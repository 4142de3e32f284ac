package proglog.agent;

import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import proglog.Deadline;
import proglog.LogUnavailableException;
import proglog.ShellCommand;
import proglog.agent.NamedBackups.LogFile;
import proglog.agent.v1.BackupResponse;
import proglog.grpc.Reasons;
import proglog.logs.v1.CopyInfo;
import proglog.logs.v1.LogInfo;
import proglog.named.NamedLogs;
import proglog.named.Topics;

/// Copies the partitions one after the other, each from a snapshot that a replica takes then. A
/// backup does so during an upgrade, because nodes of format 6 know no [proglog.named.Moment]. Not
/// thread-safe.
record PiecewiseBackup(NamedLogs logs, BackupSender sender) {

    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final Duration PAUSE = Duration.ofMillis(200);

    /// Sends the files of those of `all` that are not deleted meanwhile.
    void send(List<LogInfo> all) throws InterruptedIOException {
        // The groups come first: a commit that is beyond the end of its log would skip records.
        for (LogInfo log :
                all.stream()
                        .sorted(
                                Comparator.comparing(
                                        one -> Topics.isName(Topics.ofLog(one.getName()))))
                        .toList()) {
            send(log);
        }
    }

    // Until the first file arrives, the backup may switch to another replica.
    private void send(LogInfo log) throws InterruptedIOException {
        Deadline deadline = Deadline.after(PATIENCE);
        while (true) {
            boolean hasBegun = false;
            try {
                Optional<Channel> replica = logs.files(log);
                if (replica.isEmpty()) {
                    return;
                }
                try (BackupParts parts = BackupParts.request(replica.get())) {
                    BackupResponse part = parts.next();
                    hasBegun = true;
                    for (; !part.hasEnd(); part = parts.next()) {
                        relay(part, log);
                    }
                    return;
                }
            } catch (InterruptedIOException ended) {
                throw ended;
            } catch (IOException | StatusRuntimeException | LogUnavailableException failure) {
                if (hasBegun || !deadline.pause(PAUSE)) {
                    throw explained(log, failure);
                }
            }
        }
    }

    private void relay(BackupResponse part, LogInfo log) throws InterruptedIOException {
        if (part.hasFile()) {
            sender.begin(
                    new LogFile(log.getId(), part.getFile().getName()).inBackup(),
                    part.getFile().getSize());
        } else {
            sender.send(part);
        }
    }

    private StatusRuntimeException explained(LogInfo log, Exception failure) {
        Status status = Status.fromThrowable(failure);
        boolean isAsListed =
                logs.list(Deadline.never()).stream()
                        .map(PiecewiseBackup::plan)
                        .anyMatch(plan(log)::equals);
        String reason =
                failure instanceof StatusRuntimeException
                        ? Reasons.of(status)
                        : failure.getMessage();
        return (status.getCode() == Status.Code.DATA_LOSS ? status : Status.ABORTED)
                .withDescription(
                        isAsListed
                                ? ("log '%s': %s; its replicas are on %s: check them with `%s`,"
                                                + " and try again")
                                        .formatted(
                                                log.getName(),
                                                reason,
                                                String.join(", ", nodes(log)),
                                                ShellCommand.of("proglog log describe")
                                                        .argument(log.getName()))
                                : "log '%s' was deleted, moved or changed while it was sent; try again"
                                        .formatted(log.getName()))
                .asRuntimeException();
    }

    private static List<String> nodes(LogInfo log) {
        return log.getCopiesList().stream().map(CopyInfo::getNode).toList();
    }

    private static List<?> plan(LogInfo log) {
        return List.of(log.getId(), nodes(log));
    }
}
