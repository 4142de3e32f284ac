package proglog.agent;

import io.grpc.Status;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import proglog.Bytes;
import proglog.CorruptLogException;
import proglog.Deadline;
import proglog.agent.v1.BackupRequest;
import proglog.consensus.ConsensusConfig;
import proglog.consensus.jraft.NodeFiles;
import proglog.loadbalance.FanOut;
import proglog.logs.v1.LogInfo;
import proglog.security.Authorizer;
import proglog.security.Subject;
import proglog.storage.DurableFiles;
import proglog.storage.PortableFiles;
import proglog.topics.Moment;
import proglog.topics.StoppedTopics;
import proglog.topics.TopicServer;
import proglog.topics.access.Need;
import proglog.topics.access.Permissions;

/// Puts the partitions into a backup, and takes them out again. Thread-safe.
///
/// The files of the default log hold the catalogue. After them comes the empty file `named_logs`,
/// if the cluster has ever had one, and then the snapshot of one replica of each log.
record PartitionBackups(TopicServer logs, Authorizer rules) {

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
    PartitionBackups inCall() {
        return new PartitionBackups(logs, rules.inCall());
    }

    // The snapshot of the default log may have hashes, so the last call comes after that snapshot.
    private void requireAllowed(
            Collection<String> all, BackupRequest request, Optional<Subject> caller) {
        if (!all.isEmpty() && !request.getTakesNamedLogs()) {
            throw Status.FAILED_PRECONDITION
                    .withDescription(
                            "the cluster has topics, which this client cannot back up: upgrade"
                                    + " it")
                    .asRuntimeException();
        }
        Subject subject = caller.orElse(new Subject("(plaintext)")); // only in `proglog dev`
        Permissions permissions = Permissions.of(rules, subject);
        if (!all.stream().allMatch(log -> permissions.hasOnPartition(Need.CONSUME, log))) {
            throw Status.PERMISSION_DENIED
                    .withDescription(
                            "%s is not permitted to consume every topic and group"
                                    .formatted(subject))
                    .asRuntimeException();
        }
        if (logs.access().hasHashes() && !permissions.has(Need.READ_HASHES)) {
            throw Status.PERMISSION_DENIED
                    .withDescription(
                            "%s is not permitted to read the hashes of passwords, which a backup holds%s"
                                    .formatted(
                                            subject,
                                            Need.READ_HASHES
                                                    .grantingCommand(subject, "")
                                                    .map(command -> command.hint("; to allow it: "))
                                                    .orElse("")))
                    .asRuntimeException();
        }
    }

    /// Sends all logs as they were at one moment. Fails unless the caller can and may have all of
    /// them.
    void send(BackupRequest request, Optional<Subject> caller, BackupSender sender)
            throws IOException {
        List<LogInfo> all = logs.isInUse() ? logs.list(Deadline.never()) : List.of();
        // The first check comes before other clients wait for this one.
        requireAllowed(all.stream().map(LogInfo::getName).toList(), request, caller);
        try (Moment moment = logs.moment(sender::showProgress)) {
            Map<Long, String> partitions = moment.partitions();
            requireAllowed(partitions.values(), request, caller);
            sender.send(moment, Moment.DEFAULT_LOG, name -> name);
            if (logs.isInUse()) {
                sender.begin(MARK, 0);
            }
            for (long id : partitions.keySet()) {
                try {
                    sender.send(moment, id, name -> new LogFile(id, name).inBackup());
                } catch (CorruptLogException damage) {
                    throw new CorruptLogException(
                            "partition '%s' on node '%s': %s"
                                    .formatted(
                                            partitions.get(id),
                                            moment.node(id),
                                            damage.getMessage()),
                            damage);
                }
            }
        }
    }

    /// Moves the files of partitions from `unpacked` to their places on `node`. Returns the
    /// commands with which the restored default log must begin.
    static List<Bytes> restore(Path unpacked, StoppedTopics node) throws IOException {
        if (!Files.deleteIfExists(unpacked.resolve(MARK))) {
            return List.of();
        }
        Map<Long, List<LogFile>> files;
        try (Stream<Path> listed = Files.list(unpacked)) {
            files =
                    listed.flatMap(path -> LogFile.of(String.valueOf(path.getFileName())).stream())
                            .collect(Collectors.groupingBy(LogFile::id));
        }
        List<Callable<NodeFiles.Held>> replicas = new ArrayList<>();
        files.forEach((id, its) -> replicas.add(() -> restore(unpacked, its, node.replica(id))));
        var _ = FanOut.onFiles(replicas);
        DurableFiles.syncDirectory(unpacked);
        return node.afterRestore(files.keySet());
    }

    private static NodeFiles.Held restore(
            Path unpacked, List<LogFile> files, ConsensusConfig replica) throws IOException {
        NodeFiles target = new NodeFiles(replica.directory());
        Path incoming = target.beginRestore();
        for (LogFile file : files) {
            PortableFiles.move(unpacked.resolve(file.inBackup()), incoming.resolve(file.name()));
        }
        DurableFiles.syncDirectory(incoming);
        return target.finishRestore(replica, RESTORED);
    }
}
