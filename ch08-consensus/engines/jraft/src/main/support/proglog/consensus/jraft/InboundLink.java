package proglog.consensus.jraft;

import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.ErrorResponse;
import com.google.protobuf.Message;
import java.io.IOException;
import java.util.Optional;
import proglog.consensus.PeerLink;

/// A link with entries from a leader, and the answers. For many threads.
///
/// The link's thread gives the entries to JRaft, which copies them before it returns. The thread
/// that has synced them sends the answer.
final class InboundLink extends InboundConnection implements PeerLink.Receiver {

    private static final Message NOT_SERVED =
            ErrorResponse.newBuilder()
                    .setErrorCode(RaftError.ENOENT.getNumber())
                    .setErrorMsg("this node is not in that group")
                    .build();

    private final PeerLink link;
    private final String group;

    private InboundLink(PeerRpcServer server, PeerLink link, String group) {
        super(server);
        this.link = link;
        this.group = group;
    }

    /// Takes the entries of `group` from `link`.
    static InboundLink begin(PeerRpcServer server, PeerLink link, String group) {
        InboundLink connection = new InboundLink(server, link, group);
        server.begun(connection);
        return connection;
    }

    @Override
    public void received(PeerLink.Frame frame) throws IOException {
        RpcFrame request = RpcFrame.of(frame);
        if (!(request.message() instanceof AppendEntriesRequest entries)
                || !entries.getGroupId().equals(frame.group())) {
            throw new IOException("a link carries only entries of the group that a frame names");
        }
        Optional<Message> refusal =
                frame.group().equals(group) ? server.refusal(entries) : Optional.of(NOT_SERVED);
        if (refusal.isPresent()) {
            link.send(new RpcFrame(request.id(), refusal.get()).forLink(frame.group()));
        } else {
            appends.handleRequest(context(request.id()), entries);
        }
    }

    @Override
    void answer(RpcFrame answer) {
        link.send(answer.forLink(group));
    }

    @Override
    public void closed(Exception reason) {
        ended();
    }

    @Override
    public void close() {
        link.close();
    }
}
