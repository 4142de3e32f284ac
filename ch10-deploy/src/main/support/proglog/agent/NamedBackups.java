package proglog.agent;

import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
import proglog.agent.v1.BackupRequest;
import proglog.agent.v1.BackupResponse;
import proglog.agent.v1.FileBegins;
import proglog.consensus.jraft.NodeFiles;
import proglog.grpc.Reasons;
import proglog.logs.v1.LogInfo;
import proglog.named.NamedLogs;
import proglog.named.StoppedLogs;
import proglog.security.Action;
import proglog.security.Authorizer;
import proglog.security.Subject;
import proglog.storage.DurableFiles;

/// Puts the named logs into a backup, and takes them out again. For many threads.
///
/// The files of the default log hold the catalogue. After them comes the empty file `named_logs`,
/// if the cluster has ever had one, and then the snapshot of one copy of each log.
record NamedBackups(NamedLogs logs, Authorizer rules) {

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

    /// The logs for a backup, whose snapshot of the default log is taken. Fails unless the caller
    /// can and may have all of them.
    List<LogInfo> list(BackupRequest request, Optional<Subject> caller) {
        List<LogInfo> all = logs.isInUse() ? logs.list(Deadline.never()) : List.of();
        if (!all.isEmpty() && !request.getTakesNamedLogs()) {
            throw Status.FAILED_PRECONDITION
                    .withDescription(
                            "the cluster has named logs, which this client cannot back up: upgrade"
                                    + " it")
                    .asRuntimeException();
        }
        Subject subject = caller.orElseThrow();
        if (!all.stream()
                .allMatch(log ->
                        rules.permits(subject, Authorizer.LOGS + log.getName(), Action.CONSUME))) {
            throw Status.PERMISSION_DENIED
                    .withDescription(
                            "%s is not permitted to consume every named log".formatted(subject))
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
        for (LogInfo log : all) {
            Optional<Channel> copy = logs.files(log);
            files += copy.isPresent() ? send(log, copy.get(), responses) : 0;
        }
        return files;
    }

    private static int send(
            LogInfo log, Channel copy, FlowControlledResponses<BackupResponse> responses)
            throws InterruptedException {
        try (BackupParts parts = BackupParts.request(copy)) {
            BackupResponse part = parts.next();
            for (; !part.hasEnd(); part = parts.next()) {
                BackupResponse.Builder passed = part.toBuilder();
                if (part.hasFile()) {
                    passed.getFileBuilder()
                            .setName(new LogFile(log.getId(), part.getFile().getName()).inBackup());
                }
                responses.send(passed.build());
            }
            return part.getEnd().getFiles();
        } catch (IOException | StatusRuntimeException failure) {
            Status status = Status.fromThrowable(failure);
            throw (status.getCode() == Status.Code.DATA_LOSS ? status : Status.UNAVAILABLE)
                    .withDescription("log '%s': %s".formatted(log.getName(), Reasons.of(status)))
                    .asRuntimeException();
        }
    }

    /// Moves the files of named logs from `unpacked` to their places on `node`. Returns the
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
            var copy = node.copy(log.getKey());
            var _ = new NodeFiles(copy.directory()).finishRestore(copy, RESTORED);
        }
        return node.afterRestore(folders.keySet());
    }
}
