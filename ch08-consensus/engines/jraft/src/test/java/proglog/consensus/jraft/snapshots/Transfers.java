package proglog.consensus.jraft.snapshots;

import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotMetaTable;
import java.nio.file.Path;

/// Takes single steps of a snapshot's transfer, which a [SnapshotSource] and its follower take
/// otherwise.
public final class Transfers {

    private Transfers() {}

    public static SnapshotTransfer begin(
            SnapshotLinks links, Path snapshot, LocalSnapshotMetaTable table) {
        return links.beginTransfer(snapshot, table);
    }

    public static void end(SnapshotLinks links, SnapshotTransfer transfer) {
        links.endTransfer(transfer);
    }

    /// The id under which a follower fetches the snapshot at `uri`.
    public static long readerId(String uri) {
        return SnapshotSource.readerId(uri);
    }

    /// Notes that the follower has fetched a piece of `bytes`.
    public static void fetched(
            DownloadProgress download, int bytes, boolean isLast, long nowNanos) {
        download.fetched(bytes, isLast, nowNanos);
    }
}
