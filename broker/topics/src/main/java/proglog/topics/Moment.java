package proglog.topics;

import com.google.protobuf.ByteString;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;
import proglog.background.BackgroundThread;
import proglog.loadbalance.FanOut;
import proglog.topics.MomentSearch.Pin;
import proglog.topics.v1.ReadPinnedResponse;

/// The snapshots of the default log and of all partitions at one moment, which the nodes keep until
/// this is closed. Each can be read once. Not thread-safe.
///
/// A call fails with a [proglog.CommitLogException] if a node has lost or given up its snapshots.
public final class Moment implements AutoCloseable {

    /// The id of the default log.
    public static final long DEFAULT_LOG = PinnedSnapshots.DEFAULT_LOG;

    private static final int READ_AHEAD = 8; // snapshots, of each of which one chunk is in memory

    private final BackupSources sources;
    private final BackgroundThread renewal;
    private final Set<Long> unread = new LinkedHashSet<>(); // in the order of the partitions
    private final Map<Long, ReadPinnedResponse> firstChunks = new HashMap<>();
    private Map<Long, Pin> pins = Map.of();
    private long log; // whose snapshot is open
    private long position; // in that snapshot, after `fetched`
    private ByteString fetched = ByteString.EMPTY; // and not yet read

    private Moment(BackupSources sources) {
        this.sources = sources;
        this.renewal =
                BackgroundThread.repeat("logs-backup", BackupSources.RENEWAL, sources::renew);
    }

    /// A moment during this call.
    static Moment take(BackupSources sources, Runnable onProgress) {
        Moment moment = new Moment(sources);
        try {
            sources.renew();
            moment.pins = new MomentSearch(sources, MomentSearch.PATIENCE, onProgress).find();
            sources.keepOnly(moment.pins);
            moment.unread.addAll(moment.partitions().keySet());
            return moment;
        } finally {
            if (moment.pins.isEmpty()) {
                moment.close();
            }
        }
    }

    /// The names of the partitions, by their ids. Opening them in this order is fastest.
    public Map<Long, String> partitions() {
        return sources.names();
    }

    /// The node whose replica of `id` has given the snapshot.
    public String node(long id) {
        return pin(id).node();
    }

    private Pin pin(long id) {
        return Objects.requireNonNull(pins.get(id));
    }

    /// Begins to read the snapshot of `id`, and returns the names and sizes of its files.
    public SequencedMap<String, Long> open(long id) {
        log = id;
        position = 0;
        if (firstChunks.isEmpty() && unread.contains(id)) {
            readAhead();
        }
        unread.remove(id);
        ReadPinnedResponse first = fetch();
        SequencedMap<String, Long> sizes = new LinkedHashMap<>();
        for (int i = 0; i < first.getNamesCount(); i++) {
            sizes.put(first.getNames(i), first.getSizes(i));
        }
        return sizes;
    }

    // Most partitions of a large cluster fit into one chunk.
    private void readAhead() {
        List<Long> ids = unread.stream().limit(READ_AHEAD).toList();
        FanOut.CALLS
                .map(ids, id -> Map.entry(id, sources.read(id, pin(id), 0)))
                .forEach(chunk -> firstChunks.put(chunk.getKey(), chunk.getValue()));
    }

    /// The next bytes of those files, one file after the other: `limit` bytes at most.
    public ByteBuffer read(int limit) {
        if (fetched.isEmpty()) {
            var _ = fetch();
        }
        ByteString next = fetched.substring(0, Math.min(limit, fetched.size()));
        fetched = fetched.substring(next.size());
        return next.asReadOnlyByteBuffer();
    }

    private ReadPinnedResponse fetch() {
        ReadPinnedResponse response =
                Objects.requireNonNullElseGet(
                        firstChunks.remove(log), () -> sources.read(log, pin(log), position));
        fetched = response.getContent();
        position += fetched.size();
        return response;
    }

    @Override
    public void close() {
        renewal.close();
        sources.end();
    }
}
