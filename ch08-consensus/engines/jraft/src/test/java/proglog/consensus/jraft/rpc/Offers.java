package proglog.consensus.jraft.rpc;

import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.rpc.RpcRequests.InstallSnapshotRequest;
import proglog.consensus.jraft.snapshots.DownloadProgress;

/// Offers snapshots as a leader does, without a call to the follower.
public final class Offers {

    private Offers() {}

    /// Offers the snapshot at `uri` to a new follower, and returns the progress of its download.
    public static DownloadProgress begin(String uri, SnapshotMeta meta) {
        var request = InstallSnapshotRequest.newBuilder().setUri(uri).setMeta(meta);
        return SnapshotOffer.begin(request.buildPartial(), new FollowerProgress(), (_, _) -> {})
                .download();
    }
}
