package proglog.consensus.jraft.rpc;

import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.google.protobuf.ByteString;
import java.io.IOException;
import proglog.consensus.PeerLink;

/// A link with entries from a leader, and the responses. Thread-safe.
///
/// The link's thread gives the entries to JRaft, which copies them before it returns. But that
/// thread reads for all groups, so entries for which JRaft might wait are copied and left to
/// another.
final class InboundLink extends InboundConnection implements PeerLink.Receiver {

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
        if (!frame.group().equals(group)) {
            link.send(new RpcFrame(request.id(), PeerRpcServer.NOT_SERVED).forLink(frame.group()));
        } else if (!tryAppend(request.id(), entries)) {
            appendLater(
                    request.id(),
                    entries.toBuilder()
                            .setData(ByteString.copyFrom(frame.data().duplicate()))
                            .build());
        }
    }

    @Override
    void respond(RpcFrame response) {
        LinkTransport.write(link, response.forLink(group), server.resources().isShared());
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
