package proglog.consensus.jraft;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Iterator;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.Bytes;
import proglog.Deadline;
import proglog.LogUnavailableException;
import proglog.consensus.StateMachine;
import proglog.consensus.jraft.snapshots.SnapshotFiles;

/// Writes snapshots of the node directory and the state machine, loads them, and decides when one
/// is due. One thread at a time calls it, except [#index].
final class StateSnapshots<R> {

    private static final Logger logger = LoggerFactory.getLogger(StateSnapshots.class);
    private static final Duration PATIENCE = Duration.ofSeconds(10);
    private static final Duration POLL_PERIOD = Duration.ofMillis(100);

    private final SnapshotFiles files;
    private final StateMachine<R> machine;
    private final NodeDirectory nodeDirectory;
    private final LongSupplier everyBytes;
    private final Schedule schedule;
    private long grown; // bytes since the last snapshot
    private volatile boolean isSaving; // written by the one thread
    private volatile long index; // written by the one thread

    /// Triggers snapshots. In both methods the previous snapshot reaches up to `last`.
    interface Schedule {

        /// Schedules a snapshot, and returns at once.
        void soon(long last);

        /// Takes a snapshot of `entry`, which has just been applied, if that cannot wait.
        void applied(Iterator entry, long last);
    }

    StateSnapshots(
            SnapshotFiles files,
            StateMachine<R> machine,
            NodeDirectory nodeDirectory,
            LongSupplier everyBytes,
            Schedule schedule) {
        this.files = files;
        this.machine = machine;
        this.nodeDirectory = nodeDirectory;
        this.everyBytes = everyBytes;
        this.schedule = schedule;
    }

    /// The last index in the latest snapshot, or 0.
    long index() {
        return index;
    }

    /// Called after each command, before `entry` moves on to the next.
    void applied(Iterator entry) {
        schedule.applied(entry, index);
    }

    /// Counts `bytes` more of applied entries.
    void grown(long bytes) {
        grown += bytes;
        if (grown >= everyBytes.getAsLong()) {
            grown = 0;
            schedule.soon(index);
        }
    }

    /// Writes a snapshot, and always runs `done` once: until then, JRaft takes no other snapshot
    /// and cannot be closed.
    void save(SnapshotWriter writer, Closure done) {
        // Never use the code EIO, on which JRaft stops the node.
        Status status = new Status(RaftError.EINTERNAL, "it was aborted");
        isSaving = true;
        try {
            index = write(writer);
            grown = 0;
            status = Status.OK();
        } catch (IOException | RuntimeException failure) {
            status = new Status(RaftError.EINTERNAL, "%s", failure.toString());
        } finally {
            isSaving = false;
            done.run(status);
        }
    }

    /// Whether a snapshot is being written. Any thread may ask.
    boolean isSaving() {
        return isSaving;
    }

    private long write(SnapshotWriter writer) throws IOException {
        if (!writer.isOk()) {
            throw new IOException(writer.getErrorMsg());
        }
        SnapshotMeta meta = writer.getCurrentMeta();
        long upTo = meta.getLastIncludedIndex();
        for (String name :
                files.save(
                        Path.of(writer.getPath()), upTo, this::write, Deadline.after(PATIENCE))) {
            if (!writer.addFile(name)) {
                throw new IOException("JRaft did not accept the file " + name);
            }
        }
        if (!writer.saveMeta(meta)) {
            throw new IOException("JRaft did not accept the snapshot's index and term");
        }
        writer.close(); // JRaft would ignore a failure
        return upTo;
    }

    /// Writes the files of a snapshot at the last applied entry `upTo` into `folder`, without a
    /// sync.
    List<String> link(Path folder, long upTo, Deadline deadline) throws IOException {
        return files.link(folder, upTo, this::write, deadline);
    }

    private void write(OutputStream target) throws IOException {
        Bytes nodes = nodeDirectory.snapshot();
        DataOutputStream data = new DataOutputStream(target);
        data.writeInt(nodes.length());
        data.write(nodes.toByteArray());
        data.flush();
        machine.snapshot(target);
    }

    boolean load(SnapshotReader reader) {
        SnapshotMeta meta = reader.load();
        try (InputStream state = open(reader, meta)) {
            DataInputStream data = new DataInputStream(state);
            nodeDirectory.restore(Bytes.wrap(data.readNBytes(data.readInt())));
            machine.restore(state);
            index = meta.getLastIncludedIndex();
            grown = 0;
            return true;
        } catch (IOException | RuntimeException failure) {
            logger.error(
                    "the snapshot up to entry {} cannot be loaded",
                    meta.getLastIncludedIndex(),
                    failure);
            return false;
        }
    }

    // Retries, because JRaft stops a node that cannot load a snapshot. Nothing has changed before
    // the state is read.
    private InputStream open(SnapshotReader reader, SnapshotMeta meta) throws IOException {
        Deadline deadline = Deadline.after(PATIENCE);
        while (true) {
            try {
                return files.load(
                        Path.of(reader.getPath()),
                        reader.listFiles(),
                        meta.getLastIncludedIndex(),
                        meta.getLastIncludedTerm());
            } catch (IOException | LogUnavailableException failure) {
                if (!deadline.pause(POLL_PERIOD)) {
                    throw failure;
                }
            }
        }
    }
}
