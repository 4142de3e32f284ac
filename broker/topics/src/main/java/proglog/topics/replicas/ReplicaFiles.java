package proglog.topics.replicas;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import proglog.Bytes;
import proglog.CorruptLogException;
import proglog.consensus.ConsensusConfig;
import proglog.consensus.engine.DirectoryOwner;
import proglog.consensus.jraft.BlankFiles;
import proglog.consensus.jraft.NodeFiles;
import proglog.storage.DurableFiles;
import proglog.storage.PortableFiles;
import proglog.topics.catalogue.Assignments;
import proglog.topics.catalogue.ClusterFormat;
import proglog.topics.decisions.FileView;
import proglog.topics.v1.PartitionEntry;

/// The directory of a replica. Immutable, but for the files.
///
/// ```text
///   logs/<id>/           the files of a node of chapter 8
///   logs/<id>/ticket     the random number that the catalogue must have, too
///   logs/<id>/ticket-<n> the same in a partition that was born with a leader: a name needs no sync
///   logs/<id>/unopened   beside `ticket`, until the first opening: then no `log/` is missing
///   logs/<id>/separated  under an id that was shared: these files are the remaining partition's
///   logs/<id>.damaged/   the files that were set aside last
///   logs/<id>.conflict-1/ and so on: files with committed entries that the cluster has lost
/// ```
public record ReplicaFiles(Path directory) {

    private static final String LOGS = "logs";
    private static final String TICKET = "ticket";
    private static final Pattern NUMBER = Pattern.compile("[1-9]\\d{0,18}");
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final String UNOPENED = "unopened";
    private static final String SEPARATED = "separated";
    private static final String ASIDE = ".damaged";

    public static ReplicaFiles of(Path data, long id) {
        return new ReplicaFiles(root(data).resolve(HexFormat.of().toHexDigits(id)));
    }

    /// The directory of all replicas, which exists once the cluster has had a partition.
    public static Path root(Path data) {
        return data.resolve(LOGS);
    }

    /// The ids of the partitions of which `data` has files.
    public static List<Long> ids(Path data) throws IOException {
        return PortableFiles.names(root(data)).stream()
                .map(name -> name.replace(ASIDE, ""))
                .filter(name -> name.matches("[0-9a-f]{16}"))
                .map(HexFormat::fromHexDigitsToLong)
                .distinct()
                .toList();
    }

    /// Syncs the names of all replicas in `data` at once.
    public static void syncRoot(Path data) {
        try {
            if (PortableFiles.exists(root(data))) {
                DurableFiles.syncDirectory(root(data));
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private List<String> ticketFiles() {
        return names("").stream()
                .filter(name -> name.equals(TICKET) || name.startsWith(TICKET + "-"))
                .toList();
    }

    Path aside() {
        return directory.resolveSibling(directory.getFileName() + ASIDE);
    }

    /// Its ticket; empty if there is none that can be read.
    Optional<Long> ticket() throws IOException {
        List<String> found = ticketFiles();
        if (found.size() != 1) {
            return Optional.empty();
        }
        String number =
                found.getFirst().equals(TICKET)
                        ? Bytes.wrap(Files.readAllBytes(directory.resolve(TICKET))).toUtf8().strip()
                        : found.getFirst().substring(TICKET.length() + 1);
        return Optional.of(number).filter(NUMBER.asMatchPredicate()).map(Long::parseUnsignedLong);
    }

    /// What the core has to know about these files, on the node with the directory `data`.
    FileView view(Path data, boolean needsAside) throws IOException {
        boolean hasLog = hasLog();
        return new FileView(
                ticket().orElse(0L),
                hasLog,
                isUnopened(),
                isSeparated(),
                hasLog ? group() : "",
                hasConflictNote(),
                hasDamageNote(),
                hasDefaultLogConflict(data),
                viewAside(data, needsAside));
    }

    // Files that were set aside may be on a bad disk, and only a shared id needs them.
    private Optional<FileView> viewAside(Path data, boolean isNeeded) throws IOException {
        ReplicaFiles aside = new ReplicaFiles(aside());
        try {
            return aside.hasLog() ? Optional.of(aside.view(data, false)) : Optional.empty();
        } catch (IOException | UncheckedIOException failure) {
            if (isNeeded) {
                throw failure;
            }
            return Optional.empty();
        }
    }

    long id() {
        return HexFormat.fromHexDigitsToLong(directory.getFileName().toString(), 0, 16);
    }

    // Only a founder of a born partition has a log without an owner, and only in generation 0.
    private String group() {
        if (!DirectoryOwner.isWritten(directory)) {
            return Assignments.group(PartitionEntry.newBuilder().setId(id()).build());
        }
        try {
            return DirectoryOwner.read(directory).clusterId();
        } catch (IOException _) {
            return ""; // the engine says why, if the replica is to be opened
        }
    }

    /// Writes a new ticket for a replica of `partition`, and blank files if that is born. All is
    /// durable after [#syncRoot]. If the ticket's 63 random bits repeated the former ticket, a
    /// replica that has lost its files would not be fenced, and could vote twice.
    long newTicket(PartitionEntry partition) throws IOException {
        long ticket = RANDOM.nextLong(1, Long.MAX_VALUE);
        if (!Files.isDirectory(directory.resolveSibling(""))) {
            DurableFiles.createDirectories(directory.resolveSibling(""));
        }
        Files.createDirectories(directory);
        deleteTicket();
        if (!Assignments.isBorn(partition)) { // format 7 would take blank files for a log
            DurableFiles.replace(directory.resolve(UNOPENED), "");
            DurableFiles.replace(directory.resolve(TICKET), ticket + System.lineSeparator());
            return ticket;
        }
        Files.createFile(directory.resolve(TICKET + "-" + ticket));
        if (has("log")) {
            complete(partition);
        } else {
            new BlankFiles(directory).create();
        }
        return ticket;
    }

    /// Finishes a [#newTicket] that may have been interrupted. Only for a ticket that the catalogue
    /// lacks: beside a stored one, a missing log is lost and must not be made again.
    void complete(PartitionEntry partition) throws IOException {
        if (Assignments.isBorn(partition) && !hasLog()) {
            new BlankFiles(directory).create();
        }
        DurableFiles.syncDirectory(directory);
    }

    /// Whether the replica has stored neither an entry nor a vote since it got its ticket.
    boolean isUnopened() {
        // A born replica has its vote from the start, and would begin in term 0 without it.
        return has(UNOPENED) || (has("vote") && new BlankFiles(directory).areComplete());
    }

    void markOpened() throws IOException {
        if (Files.deleteIfExists(directory.resolve(UNOPENED))) {
            DurableFiles.syncDirectory(directory);
        }
    }

    /// Whether the files are known to be those of the last partition with a formerly shared id.
    boolean isSeparated() {
        return has(SEPARATED);
    }

    void markSeparated() throws IOException {
        if (!isSeparated()) {
            DurableFiles.replace(directory.resolve(SEPARATED), "");
        }
    }

    /// Whether it has a log, other than the blank one of [#newTicket].
    public boolean hasLog() {
        return hasAnyLog() && !new BlankFiles(directory).areAll();
    }

    /// Whether it has a log, even a blank one. While a snapshot replaces the log, that has another
    /// name, and the next opening finishes the replacement.
    public boolean hasAnyLog() {
        return !names("log").isEmpty() || !names("log.old").isEmpty();
    }

    // What cannot be read is not lost, so it must not be replaced.
    private List<String> names(String subdirectory) {
        try {
            return PortableFiles.names(directory.resolve(subdirectory));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private boolean has(String name) {
        try {
            return PortableFiles.exists(directory.resolve(name));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /// Fails with [CorruptLogException] if the log has entries but the vote is gone: Raft stores a
    /// term before any entry of it, and without the file it could vote twice in that term.
    void requireVote(ConsensusConfig config) throws IOException {
        if (hasLog() && !has("vote") && new NodeFiles(directory).lastEntry(config).index() > 0) {
            throw new CorruptLogException("its file 'vote' is missing");
        }
    }

    /// Whether the first entries are deleted, and no snapshot covers them.
    boolean lacksSnapshot() {
        return hasLog()
                && names("log").stream().noneMatch(name -> name.matches("0*1\\.store"))
                && names("snapshots").stream().noneMatch(name -> name.startsWith("snapshot_"));
    }

    /// Whether the engine has noted corruption that it would not find when it starts.
    boolean hasDamageNote() throws IOException {
        Path note = directory.resolve(DirectoryOwner.DAMAGE_NOTE);
        // An earlier version takes the entries of a later one for corruption.
        return PortableFiles.exists(note)
                && !ClusterFormat.isTooNew(new String(Files.readAllBytes(note), UTF_8));
    }

    /// Whether the engine has noted that the leader lacks entries that are committed here.
    boolean hasConflictNote() {
        return has(DirectoryOwner.CONFLICT_NOTE);
    }

    /// Whether the node in `data` has files of its default log that were set aside for a conflict.
    static boolean hasDefaultLogConflict(Path data) throws IOException {
        try (var found = Files.newDirectoryStream(data, "conflict-*")) {
            return found.iterator().hasNext();
        }
    }

    /// Renames the directory so that only an operator deletes it, and returns the new name.
    Path setAsideForGood() throws IOException {
        return keepForGood(directory);
    }

    /// The same for [#aside].
    Path keepAsideForGood() throws IOException {
        return keepForGood(aside());
    }

    /// Replaces the directory, which has no log, by [#aside].
    void takeBack() throws IOException {
        delete();
        DurableFiles.rename(aside(), directory);
    }

    private Path keepForGood(Path source) throws IOException {
        for (int number = 1; ; number++) {
            Path target = directory.resolveSibling(directory.getFileName() + ".conflict-" + number);
            if (!PortableFiles.exists(target)) {
                DurableFiles.rename(source, target);
                return target;
            }
        }
    }

    /// Leaves no directory. One with a log, or a snapshot of a lost one, is kept as [#aside].
    void setAside() throws IOException {
        if (hasLog() || !names("snapshots").isEmpty()) {
            PortableFiles.deleteTree(aside());
            DurableFiles.rename(directory, aside());
        }
        PortableFiles.deleteTree(directory);
    }

    void delete() throws IOException {
        deleteTicket(); // first: what is left then is no replica
        PortableFiles.deleteTree(directory);
    }

    private void deleteTicket() throws IOException {
        for (String name : ticketFiles()) {
            Files.delete(directory.resolve(name));
            DurableFiles.syncDirectory(directory);
        }
    }

    void deleteAside() throws IOException {
        PortableFiles.deleteTree(aside());
    }

    /// Whether the disk or the files have caused `failure`. Such faults have metrics of their own.
    static boolean isFault(Throwable failure) {
        return failure instanceof IOException
                || failure instanceof UncheckedIOException
                || failure instanceof CorruptLogException;
    }
}
