package proglog.consensus.jraft;

import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.option.SnapshotCopierOptions;
import com.alipay.sofa.jraft.rpc.InvokeContext;
import com.alipay.sofa.jraft.rpc.impl.AbstractClientService;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotCopier;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotStorage;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotWriter;
import com.alipay.sofa.jraft.util.Endpoint;
import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.CommitLogException;
import proglog.consensus.jraft.rpc.PeerRpcClient;
import proglog.consensus.jraft.snapshots.SnapshotLinks;
import proglog.consensus.jraft.snapshots.SnapshotSource;
import proglog.storage.PortableFiles;

/// JRaft's snapshot storage, but a failed snapshot does not end the node, as it would in JRaft: it
/// is tried again. Thread-safe.
final class JRaftSnapshotStorage extends LocalSnapshotStorage {

    private static final Logger logger = LoggerFactory.getLogger(JRaftSnapshotStorage.class);
    private static final int ATTEMPTS = 20;
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long PIECE_MILLIS = 10_000;
    private static final Pattern URI = Pattern.compile("remote://(.+):(\\d{1,5})/(\\d{1,19})");

    private final String temporary;
    private final RaftOptions options;
    private final Endpoint address;
    private final SnapshotLinks links;
    private final Check check;
    private final BooleanSupplier isInstalling;
    private volatile boolean isInPlace; // whether the last written snapshot was renamed
    private volatile String lastFailure = ""; // of a download; by one download at a time

    /// Fails if the received snapshot in `folder`, with the files `names`, must not be installed.
    interface Check {
        void run(Path folder, Set<String> names) throws IOException;
    }

    /// @param isInstalling whether the log of the last received snapshot still waits for the disk
    JRaftSnapshotStorage(
            Path folder,
            RaftOptions options,
            Endpoint address,
            SnapshotLinks links,
            Check check,
            BooleanSupplier isInstalling) {
        super(folder.toString(), null, options);
        this.temporary = folder.resolve("temp").toString(); // JRaft's name for it
        this.options = options;
        this.address = address;
        this.links = links;
        this.check = check;
        this.isInstalling = isInstalling;
    }

    /// Always returns a writer. If the directory cannot be emptied, the writer has the error.
    @Override
    public LocalSnapshotWriter create(boolean fromEmpty) {
        isInPlace = false;
        Writer writer = new Writer();
        try {
            Files.createDirectories(Path.of(temporary)); // JRaft would log a stack trace each time
            if (super.create(true) == null) {
                writer.setError(RaftError.EINTERNAL, "%s cannot be emptied", temporary);
            }
        } catch (IOException | RuntimeException failure) {
            writer.setError(
                    RaftError.EINTERNAL,
                    "%s cannot be emptied: %s",
                    temporary,
                    failure.getMessage());
        }
        return writer;
    }

    /// Opens the last snapshot, if there is one. After an interrupted offer it opens the snapshot
    /// of that offer instead, because a newer one would cancel the follower's download.
    @Override
    public @Nullable SnapshotReader open() {
        return links.interrupted().stream()
                .map(SnapshotSource::reopenIfInUse)
                .flatMap(Optional::stream)
                .findFirst()
                .orElseGet(this::openLast);
    }

    // It retries, for JRaft ends a leader whose first attempt fails.
    private @Nullable SnapshotReader openLast() {
        SnapshotReader reader = super.open();
        for (int left = ATTEMPTS;
                reader == null && getLastSnapshotIndex() != 0 && left > 0;
                left--) {
            LockSupport.parkNanos(PAUSE_NANOS);
            reader = super.open();
        }
        return reader == null ? null : new SnapshotSource(this, reader, address, options, links);
    }

    private void requireInPlace(long index) throws IOException {
        isInPlace = getLastSnapshotIndex() == index;
        if (!isInPlace) {
            throw new IOException(temporary + " could not replace the last snapshot");
        }
    }

    @Override
    public @Nullable SnapshotCopier startToCopyFrom(String uri, SnapshotCopierOptions settings) {
        if (!mayReceive()) {
            return null; // the leader retries
        }
        Matcher source = URI.matcher(uri);
        if (!source.matches()) {
            return null;
        }
        Endpoint leader = new Endpoint(source.group(1), Integer.parseInt(source.group(2)));
        var calls =
                (PeerRpcClient)
                        ((AbstractClientService) settings.getRaftClientService()).getRpcClient();
        SnapshotDownload download =
                new SnapshotDownload(
                        (request, callback) ->
                                calls.invokeAsync(
                                        leader,
                                        request,
                                        new InvokeContext(),
                                        callback,
                                        PIECE_MILLIS),
                        Long.parseUnsignedLong(source.group(3)),
                        this);
        download.start();
        return download;
    }

    /// Opens the snapshot that a download has just written.
    SnapshotReader openReceived() throws IOException {
        SnapshotReader reader = isInPlace ? openLast() : null; // else it is the one before
        if (reader == null) {
            throw new IOException("it was not stored");
        }
        lastFailure = "";
        return reader;
    }

    /// Logs why a download has failed, unless the one before it failed for the same reason.
    void notReceived(String why) {
        if (!why.equals(lastFailure)) {
            logger.warn("the leader's snapshot was not received, retrying: {}", why);
        }
        lastFailure = why;
    }

    // If startToCopyFrom threw an exception, JRaft would never receive a snapshot again.
    private boolean mayReceive() {
        try {
            return !isInstalling.getAsBoolean();
        } catch (CommitLogException _) {
            return false;
        }
    }

    /// Writes a snapshot, which replaces the last one at the first call of `close`. Later calls by
    /// JRaft have no effect.
    private final class Writer extends LocalSnapshotWriter {

        private boolean isClosed; // by the thread that writes
        private boolean isListed; // whether its final list of files is written; the same

        Writer() {
            super(temporary, JRaftSnapshotStorage.this, options);
        }

        @Override
        public boolean saveMeta(SnapshotMeta meta) {
            return isClosed || super.saveMeta(meta);
        }

        // JRaft calls it before each attempt to rename the directory. A new file would attract the
        // virus scanner again.
        @Override
        public boolean sync() throws IOException {
            if (!isListed) {
                PortableFiles.retry(super::sync); // it throws rather than return false
                isListed = isClosed;
            }
            return true;
        }

        @Override
        public void close(boolean keepsDataOnError) throws IOException {
            if (isClosed) {
                return;
            }
            isClosed = true;
            if (isOk() && getCurrentMeta() == null) { // JRaft sets it for a node's own snapshots
                checkReceived();
            }
            boolean wasOk = isOk();
            try {
                PortableFiles.retry(() -> rename(keepsDataOnError));
            } catch (RuntimeException failure) { // JRaft would never take a snapshot again
                logger.debug("{} could not be renamed", temporary, failure);
            }
            if (wasOk) {
                requireInPlace(getSnapshotIndex());
            }
        }

        private void rename(boolean keepsDataOnError) throws IOException {
            try {
                links.close(() -> super.close(keepsDataOnError));
            } catch (DirectoryNotEmptyException cleanUp) { // JRaft's, after a rejected rename
                Throwable[] causes = cleanUp.getSuppressed();
                throw causes.length > 0 && causes[0] instanceof IOException cause ? cause : cleanUp;
            }
        }

        // Once it has replaced the last snapshot, the node cannot start without it.
        private void checkReceived() {
            Set<String> names = new HashSet<>(listFiles());
            names.add(JRAFT_SNAPSHOT_META_FILE);
            try {
                check.run(Path.of(temporary), names);
            } catch (IOException | CommitLogException failure) {
                logger.warn("the leader's snapshot is rejected: {}", failure.getMessage());
                setError(RaftError.EINTERNAL, "%s", failure.toString());
            }
        }
    }
}
