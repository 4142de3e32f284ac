package proglog.consensus.jraft.rpc;

import com.alipay.sofa.jraft.rpc.RaftRpcFactory;
import com.alipay.sofa.jraft.rpc.RpcClient;
import com.alipay.sofa.jraft.rpc.RpcServer;
import com.alipay.sofa.jraft.util.Endpoint;
import com.alipay.sofa.jraft.util.SPI;

/// Makes JRaft use [PeerRpcClient]. JRaft finds this class in `META-INF/services`, and prefers it
/// to its own. Immutable.
@SPI(priority = 10)
public final class PeerRpcFactory implements RaftRpcFactory {

    /// For JRaft's service loader.
    public PeerRpcFactory() {}

    @Override
    public void registerProtobufSerializer(String className, Object... arguments) {
        // RpcFrame has the list of messages.
    }

    @Override
    public RpcClient createRpcClient(ConfigHelper<RpcClient> helper) {
        return new PeerRpcClient();
    }

    @Override
    public RpcServer createRpcServer(Endpoint endpoint, ConfigHelper<RpcServer> helper) {
        throw new UnsupportedOperationException("a node is served by its PeerNetwork");
    }
}
