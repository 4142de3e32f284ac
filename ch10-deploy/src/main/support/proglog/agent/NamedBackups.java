package proglog.agent;

import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import proglog.Bytes;
import proglog.Deadline;
import proglog.LogUnavailableException;
import proglog.agent.v1.BackupRequest;
import proglog.agent.v1.BackupResponse;
import proglog.agent.v1.FileBegins;
import proglog.consensus.jraft.NodeFiles;
import proglog.grpc.Reasons;
import proglog.logs.v1.CopyInfo;
import proglog.logs.v1.LogInfo;
import proglog.named.NamedLogs;
import proglog.named.StoppedLogs;
import proglog.named.Topics;
import proglog.security.Action;
import proglog.security.Authorizer;
import proglog.security.Subject;
import proglog.storage.DurableFiles;

/// Puts the partitions into a backup, and takes them out again. Thread-safe.
///
/// The files of the default log hold the catalogue. After them comes the empty file `named_logs`,
/// if the cluster has ever had one, and then the snapshot of one replica of each log.
record NamedBackups(NamedLogs logs, Authorizer rules) {

    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final Duration PAUSE = Duration.ofMillis(200);
    private static final String MARK = "named_logs";
    private static final String RESTORED = "restored"; // the id of no Raft group

    /// A file of the log `id`.
    record LogFile(long id, String name) {

        private static final Pattern FORM = Pattern.compile("log\\.([0-9a-f]{16})\\.(\\w.*)");

        /// What the file `inBackup` is; empty if it belongs to the default log.
        static Optional<LogFile> of(String inBackup) {
            return Optional.of(FORM.matcher(inBackup))
                    .filter(Matcher::matches)
                    .map(found ->
                            new LogFile(
                                    HexFormat.fromHexDigitsToLong(found.group(1)), found.group(2)));
        }

        String inBackup() {
            return "log.%s.%s".formatted(HexFormat.of().toHexDigits(id), name);
        }
    }

    /// The same for the client of the current call, on any thread.
    NamedBackups inCall() {
        return new NamedBackups(logs, rules.inCall());
    }

    /// The logs for a backup, whose snapshot of the default log is linked. Fails unless the caller
    /// can and may have all of them, and the hashes in that snapshot.
    List<LogInfo> list(BackupRequest request, Optional<Subject> caller) {
        List<LogInfo> all = logs.isInUse() ? logs.list(Deadline.never()) : List.of();
        if (!all.isEmpty() && !request.getTakesNamedLogs()) {
            throw Status.FAILED_PRECONDITION
                    .withDescription(
                            "the cluster has topics, which this client cannot back up: upgrade"
                                    + " it")
                    .asRuntimeException();
        }
        Subject subject = caller.orElse(new Subject("(plaintext)")); // only in `proglog dev`
        if (!all.stream()
                .allMatch(log ->
                        rules.permits(subject, Topics.object(log.getName()), Action.CONSUME))) {
            throw Status.PERMISSION_DENIED
                    .withDescription(
                            "%s is not permitted to consume every topic and group"
                                    .formatted(subject))
                    .asRuntimeException();
        }
        if (logs.access().hasHashes()
                && !rules.permits(subject, Authorizer.ACCESS, Action.CONSUME)
                && !rules.permits(subject, Authorizer.ACCESS, Action.MANAGE)) {
            throw Status.PERMISSION_DENIED
                    .withDescription(
                            ("%1$s is not permitted to read the hashes of passwords, which a backup"
                                 + " holds; to allow it: proglog acl add %1$s %2$s consume")
                                    .formatted(subject, Authorizer.ACCESS))
                    .asRuntimeException();
        }
        return all;
    }

    /// Sends the files of those of `all` that are not deleted meanwhile, and returns their number.
    int send(List<LogInfo> all, FlowControlledResponses<BackupResponse> responses)
            throws InterruptedException {
        if (!logs.isInUse()) {
            return 0;
        }
        responses.send(
                BackupResponse.newBuilder().setFile(FileBegins.newBuilder().setName(MARK)).build());
        int files = 1;
        // The groups come first: a commit that is beyond the end of its log would skip records.
        for (LogInfo log :
                all.stream()
                        .sorted(
                                Comparator.comparing(
                                        one -> Topics.isName(Topics.ofLog(one.getName()))))
                        .toList()) {
            files += send(log, responses);
        }
        return files;
    }

    // Until the first file arrives, the backup may switch to another replica.
    private int send(LogInfo log, FlowControlledResponses<BackupResponse> responses)
            throws InterruptedException {
        Deadline deadline = Deadline.after(PATIENCE);
        while (true) {
            boolean hasBegun = false;
            try {
                Optional<Channel> replica = logs.files(log);
                if (replica.isEmpty()) {
                    return 0;
                }
                try (BackupParts parts = BackupParts.request(replica.get())) {
                    BackupResponse part = parts.next();
                    hasBegun = true;
                    for (; !part.hasEnd(); part = parts.next()) {
                        responses.send(renamed(part, log));
                    }
                    return part.getEnd().getFiles();
                }
            } catch (IOException | StatusRuntimeException | LogUnavailableException failure) {
                if (hasBegun || !deadline.pause(PAUSE)) {
                    throw explained(log, failure);
                }
            }
        }
    }

    private static BackupResponse renamed(BackupResponse part, LogInfo log) {
        if (!part.hasFile()) {
            return part;
        }
        String name = new LogFile(log.getId(), part.getFile().getName()).inBackup();
        return part.toBuilder().setFile(part.getFile().toBuilder().setName(name)).build();
    }

    private StatusRuntimeException explained(LogInfo log, Exception failure) {
        Status status = Status.fromThrowable(failure);
        boolean isAsListed =
                logs.list(Deadline.never()).stream()
                        .map(NamedBackups::plan)
                        .anyMatch(plan(log)::equals);
        String reason =
                failure instanceof StatusRuntimeException
                        ? Reasons.of(status)
                        : failure.getMessage();
        return (status.getCode() == Status.Code.DATA_LOSS ? status : Status.ABORTED)
                .withDescription(
                        isAsListed
                                ? ("log '%s': %s; its replicas are on %s: check them with `proglog"
                                                + " log describe %1$s`, and try again")
                                        .formatted(
                                                log.getName(),
                                                reason,
                                                String.join(", ", nodes(log)))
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

    /// Moves the files of partitions from `unpacked` to their places on `node`. Returns the
    /// commands with which the restored default log must begin.
    static List<Bytes> restore(Path unpacked, StoppedLogs node) throws IOException {
        if (!Files.deleteIfExists(unpacked.resolve(MARK))) {
            return List.of();
        }
        Map<Long, Path> folders = new HashMap<>();
        try (Stream<Path> listed = Files.list(unpacked)) {
            for (Path path : listed.toList()) {
                Optional<LogFile> file = LogFile.of(String.valueOf(path.getFileName()));
                if (file.isPresent()) {
                    Path folder = folders.get(file.get().id());
                    if (folder == null) {
                        folder =
                                new NodeFiles(node.copy(file.get().id()).directory())
                                        .beginRestore();
                        folders.put(file.get().id(), folder);
                    }
                    Files.move(path, folder.resolve(file.get().name()));
                }
            }
        }
        DurableFiles.syncDirectory(unpacked);
        for (Map.Entry<Long, Path> log : folders.entrySet()) {
            DurableFiles.syncDirectory(log.getValue());
            var replica = node.copy(log.getKey());
            var _ = new NodeFiles(replica.directory()).finishRestore(replica, RESTORED);
        }
        return node.afterRestore(folders.keySet());
    }
}
