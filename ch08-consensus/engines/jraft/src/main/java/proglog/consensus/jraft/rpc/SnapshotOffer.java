package proglog.consensus.jraft.rpc;

import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.rpc.InvokeCallback;
import com.alipay.sofa.jraft.rpc.RpcRequests.ErrorResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.InstallSnapshotRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.InstallSnapshotResponse;
import java.util.concurrent.Executor;
import proglog.consensus.jraft.snapshots.DownloadProgress;
import proglog.consensus.jraft.snapshots.SnapshotSource;
import proglog.consensus.jraft.snapshots.SnapshotTransfer;

/// A call that offers a snapshot to a follower. It keeps the follower's progress up to date, and
/// passes the response on to JRaft's `callback`. Thread-safe.
record SnapshotOffer(FollowerProgress follower, DownloadProgress download, InvokeCallback callback)
        implements InvokeCallback {

    /// Notes that `request` is being sent.
    static SnapshotOffer begin(
            InstallSnapshotRequest request, FollowerProgress follower, InvokeCallback callback) {
        SnapshotTransfer transfer = SnapshotSource.transfer(request.getUri());
        long index = request.getMeta().getLastIncludedIndex();
        DownloadProgress download = follower.offered(index, transfer.bytes(), System.nanoTime());
        transfer.belongsTo(download);
        return new SnapshotOffer(follower, download, callback);
    }

    // Without a response, the download may go on.
    @Override
    public void complete(Object result, Throwable failure) {
        if (result instanceof InstallSnapshotResponse response
                && isFinal(response.getErrorResponse())) {
            follower.ended(download, response.getSuccess(), System.nanoTime());
        } else if (result instanceof ErrorResponse error && isFinal(error)) {
            follower.ended(download, false, System.nanoTime());
        }
        callback.complete(result, failure);
    }

    // A follower responds with EINTR to an offer whose download a retry has taken over.
    private static boolean isFinal(ErrorResponse error) {
        return error.getErrorCode() != RaftError.EBUSY.getNumber()
                && error.getErrorCode() != RaftError.EINTR.getNumber();
    }

    @Override
    public Executor executor() {
        return callback.executor();
    }
}
