package proglog.consensus.jraft.snapshots;

import com.alipay.sofa.jraft.entity.LocalFileMetaOutter.LocalFileMeta;
import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.FileService;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotMetaTable;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotReader;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotStorage;
import com.alipay.sofa.jraft.util.Endpoint;
import com.alipay.sofa.jraft.util.Utils;
import com.google.protobuf.Message;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import proglog.consensus.jraft.internals.FileReaders;
import proglog.consensus.jraft.threads.SharedTimer;

/// An open snapshot, without the files that [SnapshotLinks] has deleted. A follower gets it through
/// a [SnapshotTransfer]. Not thread-safe.
///
/// JRaft closes it when the call that offered it fails, or a change of voters does. It stays open
/// while the follower goes on fetching, so that the download need not start again.
///
/// It extends JRaft's own reader only because JRaft casts it to that class.
public final class SnapshotSource extends LocalSnapshotReader {

    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    private final SnapshotReader opened;
    private final Path folder;
    private final Endpoint address;
    private final RaftOptions options;
    private final SnapshotLinks links;
    private final LocalSnapshotStorage storage;
    private final AtomicInteger users; // of `opened`
    private volatile Optional<Offer> offer = Optional.empty();

    private record Offer(SnapshotTransfer transfer, long id) {}

    /// @param opened JRaft's reader, which is closed with this one
    /// @param address where followers fetch the files
    public SnapshotSource(
            LocalSnapshotStorage storage,
            SnapshotReader opened,
            Endpoint address,
            RaftOptions options,
            SnapshotLinks links) {
        this(storage, opened, address, options, links, new AtomicInteger(1));
    }

    private SnapshotSource(
            LocalSnapshotStorage storage,
            SnapshotReader opened,
            Endpoint address,
            RaftOptions options,
            SnapshotLinks links,
            AtomicInteger users) {
        super(storage, null, address, options, opened.getPath());
        this.storage = storage;
        this.users = users;
        this.opened = opened;
        this.folder = Path.of(opened.getPath());
        this.address = address;
        this.options = options;
        this.links = links;
    }

    /// The id of the reader in the `uri` of an offer.
    static long readerId(String uri) {
        return Long.parseLong(uri.substring(uri.lastIndexOf('/') + 1));
    }

    /// The transfer at `uri`, which this process offers.
    public static SnapshotTransfer transfer(String uri) {
        return (SnapshotTransfer) FileReaders.find(readerId(uri));
    }

    /// Opens this snapshot once more, if a follower is fetching it. Any thread may call this.
    public Optional<SnapshotReader> reopenIfInUse() {
        return isInUse() && users.getAndUpdate(count -> count == 0 ? 0 : count + 1) > 0
                ? Optional.of(new SnapshotSource(storage, opened, address, options, links, users))
                : Optional.empty();
    }

    private boolean isInUse() {
        return offer.filter(open -> open.transfer().isInUse()).isPresent();
    }

    @Override
    public SnapshotMeta load() {
        return opened.load();
    }

    @Override
    public Set<String> listFiles() {
        return opened.listFiles().stream()
                .filter(name -> !Files.notExists(folder.resolve(name)))
                .collect(Collectors.toSet());
    }

    @Override
    public Message getFileMeta(String name) {
        return opened.getFileMeta(name);
    }

    @Override
    public String generateURIForCopy() {
        if (offer.isEmpty()) {
            LocalSnapshotMetaTable table = new LocalSnapshotMetaTable(options);
            table.setMeta(load());
            opened.listFiles()
                    .forEach(name -> table.addFile(name, (LocalFileMeta) getFileMeta(name)));
            SnapshotTransfer transfer = links.beginTransfer(folder, table);
            offer = Optional.of(new Offer(transfer, FileService.getInstance().addReader(transfer)));
        }
        return REMOTE_SNAPSHOT_URI_SCHEME + address + "/" + offer.orElseThrow().id();
    }

    @Override
    public void close() throws IOException {
        if (isInUse()) {
            links.interrupted().add(this);
            SharedTimer.after(() -> Thread.startVirtualThread(this::closeQuietly), POLL_NANOS);
            return;
        }
        offer.ifPresent(ended -> {
            FileService.getInstance().removeReader(ended.id());
            links.endTransfer(ended.transfer());
        });
        offer = Optional.empty();
        links.interrupted().remove(this);
        if (users.decrementAndGet() == 0) {
            links.close(opened);
        }
    }

    private void closeQuietly() {
        Utils.closeQuietly(this);
    }
}
