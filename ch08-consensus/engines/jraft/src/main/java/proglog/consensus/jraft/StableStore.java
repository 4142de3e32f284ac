package proglog.consensus.jraft;

import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.entity.EnumOutter.ErrorType;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.error.RaftException;
import com.alipay.sofa.jraft.option.RaftMetaStorageOptions;
import com.alipay.sofa.jraft.storage.RaftMetaStorage;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.consensus.jraft.internals.LockedNode;
import proglog.consensus.jraft.log.DiskCalls;
import proglog.storage.DurableFiles;
import proglog.storage.PortableFiles;

/// Stores the node's term, and its vote in that term. Thread-safe; JRaft calls it under its lock.
///
/// A vote as long as the last one overwrites it, with one sync. It lies in one sector, which a disk
/// writes whole; if one does not, the checksum fails, and the node does not vote twice either. Any
/// other vote is written to a new file, synced and renamed. If a write fails, the node stops and
/// the caller gets an exception: JRaft ignores the returned `false`, and would grant the vote.
///
/// A vote must succeed on a full disk, where another writer would take any block that becomes free.
/// So the store keeps two blocks, and the file of the previous vote becomes the room for the next:
///
/// ```text
///   vote.room ─▶ vote.tmp ─▶ vote ─▶ vote.old ─▶ vote.room
/// ```
///
/// **The room has its name only while the vote and the names of its files are synced**, so opening
/// the store usually syncs nothing. Until the first vote, `vote.old` is the second block. Beside it
/// an empty `vote` stands for [Vote#BORN]; without it an empty `vote` is corrupt.
final class StableStore implements RaftMetaStorage {

    private static final Logger logger = LoggerFactory.getLogger(StableStore.class);
    private static final int ROOM_BYTES = 512;

    private final Path file;
    private final DiskCalls calls = new DiskCalls();
    private volatile Vote vote; // written under JRaft's lock
    private volatile boolean isBorn; // and has stored no vote yet; written under JRaft's lock
    private volatile boolean failed; // written under JRaft's lock
    private volatile Optional<NodeImpl> node = Optional.empty(); // written when the node starts

    private StableStore(Path file, Vote vote, boolean isBorn) {
        this.file = file;
        this.vote = vote;
        this.isBorn = isBorn;
    }

    /// Work that syncs the names in a directory.
    interface Sync {
        void run() throws IOException;
    }

    /// Creates the store of a node that begins with [Vote#BORN], unless `directory` has a vote.
    static void createBorn(Path directory, Sync names) throws IOException {
        Path file = file(directory);
        boolean isBlank = length(file) == 0;
        if (isBlank) { // a power cut before the sync may have kept either name without the other
            Files.write(previous(file), new byte[ROOM_BYTES]);
            Files.write(file, new byte[0]);
        }
        names.run();
        if (isBlank) {
            allocate(room(file));
        }
    }

    /// Opens the store in `directory`. A node that never voted has no file.
    ///
    /// Fails with [proglog.CorruptLogException] if the file is corrupt: without it, the node could
    /// vote twice in a term.
    static StableStore open(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) { // or else opening the log has synced its name
            DurableFiles.createDirectories(directory);
        }
        Path file = file(directory);
        Optional<byte[]> found =
                PortableFiles.exists(file)
                        ? Optional.of(Files.readAllBytes(file))
                        : Optional.empty();
        // After a power cut during the first vote, some file systems show zeros.
        boolean isBorn =
                found.filter(StableStore::areZeros).isPresent()
                        && PortableFiles.exists(previous(file))
                        && !Files.isSameFile(file, previous(file))
                        && areZeros(Files.readAllBytes(previous(file)));
        Vote vote =
                isBorn
                        ? Vote.BORN
                        : found.map(bytes -> Vote.decode(bytes, file)).orElse(Vote.NEVER);
        boolean hasVoted = found.isPresent() && !isBorn;
        if (!PortableFiles.exists(
                room(file))) { // an earlier process may have crashed before its sync
            if (hasVoted) {
                var _ = DurableFiles.repairLostWrites(file, 0);
            }
            DurableFiles.syncDirectory(directory);
        }
        StableStore store = new StableStore(file, vote, isBorn);
        store.reserve(hasVoted);
        return store;
    }

    private static long length(Path file) throws IOException {
        return PortableFiles.exists(file) ? Files.size(file) : 0;
    }

    private static boolean areZeros(byte[] bytes) {
        return Arrays.equals(bytes, new byte[bytes.length]);
    }

    static Path file(Path directory) {
        return directory.resolve("vote");
    }

    private static Path aside(Path file) {
        return file.resolveSibling("vote.tmp");
    }

    private static Path room(Path file) {
        return file.resolveSibling("vote.room");
    }

    private static Path previous(Path file) {
        return file.resolveSibling("vote.old");
    }

    /// Whether the node still has [Vote#BORN].
    boolean isBorn() {
        return isBorn;
    }

    /// Lets the only voter of a group that is born elect itself in term 1, as JRaft does when it
    /// starts. That vote is not stored.
    void precedeFirstTerm() {
        vote = Vote.NEVER;
    }

    @Override
    public boolean init(RaftMetaStorageOptions options) {
        node = Optional.ofNullable(options.getNode());
        return true;
    }

    @Override
    public void shutdown() {}

    @Override
    public long getTerm() {
        return vote.term();
    }

    @Override
    public PeerId getVotedFor() {
        return vote.candidate();
    }

    @Override
    public boolean setTerm(long term) {
        return store(new Vote(term, vote.votedFor()));
    }

    @Override
    public boolean setVotedFor(PeerId peer) {
        return store(Vote.of(vote.term(), peer));
    }

    @Override
    public boolean setTermAndVotedFor(long term, PeerId peer) {
        // JRaft stores a candidate's term, and then the vote for it. One write does for both.
        return store(Vote.of(term, peer.isEmpty() ? LockedNode.dueVote(term).orElse(peer) : peer));
    }

    // A crash may have left the room under another name, or the vote under two.
    private void reserve(boolean hasVoted) throws IOException {
        Path previous = previous(file);
        if (PortableFiles.exists(file)
                && PortableFiles.exists(previous)
                && Files.isSameFile(file, previous)) {
            Files.delete(previous);
        }
        for (Path left : hasVoted ? List.of(aside(file), previous) : List.of(aside(file))) {
            if (Files.isRegularFile(left) && !PortableFiles.exists(room(file))) {
                PortableFiles.move(left, room(file), StandardCopyOption.ATOMIC_MOVE);
            }
        }
        Files.deleteIfExists(aside(file));
        allocate(room(file));
        if (hasVoted) {
            Files.deleteIfExists(previous);
        } else {
            allocate(previous); // the first vote has no predecessor
        }
    }

    private static void allocate(Path room) {
        try {
            if (length(room) == 0) {
                Files.write(room, new byte[ROOM_BYTES]);
            }
        } catch (IOException e) { // then the next vote needs a free block
            logger.debug("no block is reserved for the next vote", e);
        }
    }

    private void keepPrevious() {
        try {
            if (PortableFiles.exists(file)) {
                Files.createLink(previous(file), file);
            }
        } catch (IOException e) { // then another block is reserved
            logger.debug("the block of the previous vote cannot be kept", e);
        }
    }

    // The rename of the vote is synced, so no crash makes the room the vote again.
    private void keepRoom(Path spare) {
        try {
            PortableFiles.move(spare, room(file), StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) { // then another block is reserved
            logger.debug("the block of the previous vote is not reused", e);
        }
        allocate(room(file));
    }

    private void write(Vote next) throws IOException {
        Path aside = aside(file);
        if (PortableFiles.exists(room(file))) {
            PortableFiles.move(room(file), aside, StandardCopyOption.ATOMIC_MOVE);
        }
        byte[] bytes = next.encode();
        if (overwrite(bytes)) {
            // If that name returned beside a torn vote, the node might pass for one that is born.
            if (Files.deleteIfExists(previous(file))) {
                DurableFiles.syncDirectory(file.resolveSibling(""));
            }
            keepRoom(aside);
            return;
        }
        try (RandomAccessFile written = new RandomAccessFile(aside.toFile(), "rw")) {
            written.write(bytes); // into the reserved block
            written.setLength(bytes.length);
        }
        DurableFiles.sync(aside);
        keepPrevious();
        DurableFiles.rename(aside, file);
        keepRoom(previous(file));
    }

    // A file that changes its length might reach the disk with the new bytes and the old length.
    private boolean overwrite(byte[] bytes) throws IOException {
        long length = length(file);
        if (bytes.length > ROOM_BYTES || (length != bytes.length && !(isBorn && length == 0))) {
            return false;
        }
        try (RandomAccessFile written = new RandomAccessFile(file.toFile(), "rw")) {
            written.write(bytes);
        } catch (IOException e) { // the first vote needs a block, and the room has one
            logger.debug("{} is not overwritten", file, e);
            return false;
        }
        DurableFiles.sync(file);
        return true;
    }

    /// The writes of a vote that have not returned.
    DiskCalls calls() {
        return calls;
    }

    private boolean store(Vote next) {
        return calls.make(() -> replace(next));
    }

    private boolean replace(Vote next) {
        try {
            if (failed) {
                throw new IOException("an earlier vote could not be stored");
            }
            if (!next.equals(vote) && !(isBorn && next.term() == Vote.BORN.term())) {
                write(next);
                isBorn = false;
            }
            vote = next;
            return true;
        } catch (IOException e) {
            failed = true; // the disk may have the old vote or the new one
            String message = "%s could not be stored in %s: %s".formatted(next, file, e);
            node.ifPresent(one ->
                    one.onError(
                            new RaftException(
                                    ErrorType.ERROR_TYPE_META, RaftError.EIO, "%s", message)));
            throw new UncheckedIOException(message, e);
        }
    }
}
