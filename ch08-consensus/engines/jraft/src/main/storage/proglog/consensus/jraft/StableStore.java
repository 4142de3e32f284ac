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
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.storage.DurableFiles;
import proglog.storage.PortableFiles;

/// Stores the node's term, and its vote in that term. Thread-safe; JRaft calls it under its lock.
///
/// A new file is written, synced and renamed, so that the disk has the old vote or the new one. If
/// that fails, the node stops and the caller gets an exception: JRaft ignores the returned `false`,
/// and would grant the vote.
///
/// A vote must succeed on a full disk, where another writer would take any block that becomes free.
/// So the store keeps two blocks, and the file of the previous vote becomes the room for the next:
///
/// ```text
///   vote.room ─▶ vote.tmp ─▶ vote ─▶ vote.old ─▶ vote.room
/// ```
final class StableStore implements RaftMetaStorage {

    private static final Logger logger = LoggerFactory.getLogger(StableStore.class);
    private static final int ROOM_BYTES = 512;

    private final Path file;
    private final DiskCalls calls = new DiskCalls();
    private volatile Vote vote; // written under JRaft's lock
    private volatile boolean failed; // written under JRaft's lock
    private volatile Optional<NodeImpl> node = Optional.empty(); // written when the node starts

    private StableStore(Path file, Vote vote) {
        this.file = file;
        this.vote = vote;
    }

    /// Opens the store in `directory`. A node that never voted has no file.
    ///
    /// Fails with [proglog.CorruptLogException] if the file is corrupt: without it, the node could
    /// vote twice in a term.
    static StableStore open(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) { // or else opening the log has synced its name
            DurableFiles.createDirectories(directory);
        }
        Path file = directory.resolve("vote");
        // An earlier process may have crashed after the rename, before it synced the directory.
        DurableFiles.syncDirectory(directory);
        Vote vote = Files.exists(file) ? Vote.decode(Files.readAllBytes(file), file) : Vote.NEVER;
        StableStore store = new StableStore(file, vote);
        store.reserve();
        return store;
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
        return store(Vote.of(term, peer));
    }

    // A crash may have left the room under another name, or the vote under two.
    private void reserve() throws IOException {
        Path previous = previous(file);
        if (Files.exists(file) && Files.exists(previous) && Files.isSameFile(file, previous)) {
            Files.delete(previous);
        }
        for (Path left : List.of(aside(file), previous)) {
            if (Files.isRegularFile(left) && Files.notExists(room(file))) {
                PortableFiles.move(left, room(file), StandardCopyOption.ATOMIC_MOVE);
            }
        }
        Files.deleteIfExists(aside(file));
        allocate(room(file));
        if (Files.exists(file)) {
            Files.deleteIfExists(previous);
        } else {
            allocate(previous); // the first vote has no predecessor
        }
    }

    private static void allocate(Path room) {
        try {
            if (room.toFile().length() == 0) {
                Files.write(room, new byte[ROOM_BYTES]);
            }
        } catch (IOException e) { // then the next vote needs a free block
            logger.debug("no block is reserved for the next vote", e);
        }
    }

    private void keepPrevious() {
        try {
            if (Files.exists(file)) {
                Files.createLink(previous(file), file);
            }
        } catch (IOException e) { // then another block is reserved
            logger.debug("the block of the previous vote cannot be kept", e);
        }
    }

    // The rename of the vote is synced, so no crash makes the room the vote again.
    private void keepRoom() {
        try {
            PortableFiles.move(previous(file), room(file), StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) { // then another block is reserved
            logger.debug("the block of the previous vote is not reused", e);
        }
        allocate(room(file));
    }

    private void write(Vote next) throws IOException {
        Path aside = aside(file);
        if (Files.exists(room(file))) {
            PortableFiles.move(room(file), aside, StandardCopyOption.ATOMIC_MOVE);
        }
        byte[] bytes = next.encode();
        try (RandomAccessFile written = new RandomAccessFile(aside.toFile(), "rw")) {
            written.write(bytes); // into the reserved block
            written.setLength(bytes.length);
            written.getFD().sync();
        }
        keepPrevious();
        DurableFiles.rename(aside, file);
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
            write(next);
            keepRoom();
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
