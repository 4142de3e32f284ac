package proglog.consensus.jraft.rpc;

import com.alipay.sofa.jraft.rpc.Connection;
import com.alipay.sofa.jraft.rpc.RpcContext;
import com.google.protobuf.Message;
import java.util.Optional;
import java.util.function.Consumer;

/// Where JRaft responds to one request.
///
/// @param connection JRaft needs it only for entries, whose responses it keeps in order
public record Responder(Consumer<Message> respond, Optional<Connection> connection)
        implements RpcContext {

    @Override
    public void sendResponse(Object response) {
        respond.accept((Message) response);
    }

    @Override
    public Connection getConnection() {
        return connection.orElseThrow();
    }

    @Override
    public String getRemoteAddress() {
        return "a peer";
    }
}
