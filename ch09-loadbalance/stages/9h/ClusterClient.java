package mylog.client;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import mylog.v1.GetServersRequest;
import mylog.v1.LogGrpc;
import mylog.v1.ProduceRequest;
import mylog.v1.Server;
import org.jspecify.annotations.Nullable;
import proglog.course.Client;
import proglog.course.ClientConfig;

/// Appends at the leader. Not thread-safe.
public final class ClusterClient implements Client {

    private final ClientConfig config;
    private final Map<String, ManagedChannel> channels = new HashMap<>();
    private @Nullable String leader;

    public ClusterClient(ClientConfig config) {
        this.config = config;
    }

    @Override
    public long append(List<byte[]> values) throws IOException {
        var request = ProduceRequest.newBuilder();
        values.forEach(value -> request.addValues(ByteString.copyFrom(value)));
        leader = leader == null ? findLeader() : leader;
        return stub(leader).produce(request.build()).getOffset();
    }

    private String findLeader() throws IOException {
        IOException failure = new IOException("no server knows a leader");
        for (String seed : config.seeds()) {
            try {
                var response = stub(seed).getServers(GetServersRequest.getDefaultInstance());
                for (Server server : response.getServersList()) {
                    if (server.getIsLeader()) {
                        return server.getRpcAddr();
                    }
                }
            } catch (StatusRuntimeException down) {
                failure.addSuppressed(down); // the next seed may respond
            }
        }
        throw failure;
    }

    private LogGrpc.LogBlockingStub stub(String address) {
        ManagedChannel channel = channels.computeIfAbsent(address, config.connect());
        return LogGrpc.newBlockingStub(channel);
    }

    @Override
    public void close() {
        channels.values().forEach(ManagedChannel::shutdownNow);
    }
}
