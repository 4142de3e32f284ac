package proglog.consensus.jraft.rpc;

import com.alipay.sofa.jraft.error.RemotingException;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import java.io.IOException;
import proglog.consensus.PeerLink;
import proglog.consensus.jraft.threads.GroupThreads;

/// Carries AppendEntries requests over a link. Responses reach the listener on the link's thread.
///
/// The link uses a request's bytes until it has written them, and JRaft may use them again when the
/// call has ended. So the link is closed before any of its calls fails.
record LinkTransport(PeerLink link, Listener listener, boolean isShared)
        implements RpcTransport, PeerLink.Receiver {

    /// Sends `frame`. That of a shared group waits for the tasks that the workers have, and goes in
    /// one write with their frames. If they have none, this thread writes, and wakes no worker.
    static void write(PeerLink link, PeerLink.Frame frame, boolean isShared) {
        if (isShared && !GroupThreads.WORKERS.isIdle()) {
            link.send(frame, GroupThreads.WORKERS);
        } else {
            link.send(frame);
        }
    }

    @Override
    public void send(RpcFrame request) {
        write(
                link,
                request.forLink(((AppendEntriesRequest) request.message()).getGroupId()),
                isShared);
        if (isBroken()) {
            fail(new RemotingException("the link has ended"));
        }
    }

    @Override
    public void received(PeerLink.Frame frame) throws IOException {
        listener.responded(RpcFrame.of(frame));
    }

    @Override
    public void closed(Exception reason) {
        fail(reason);
    }

    @Override
    public boolean isBroken() {
        return !link.isOpen();
    }

    @Override
    public void fail(Throwable failure) {
        link.close();
        listener.broke(this, failure);
    }
}
