package mylog.client;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import mylog.v1.GetServersRequest;
import mylog.v1.LogGrpc;
import mylog.v1.ProduceRequest;
import mylog.v1.Server;
import org.jspecify.annotations.Nullable;
import proglog.course.Client;
import proglog.course.ClientConfig;

/// Appends at the leader, and looks for the next one when that fails. Not thread-safe.
public final class ClusterClient implements Client {

    private static final Set<Status.Code> REPEATABLE =
            Set.of(Status.Code.UNAVAILABLE, Status.Code.ABORTED, Status.Code.DEADLINE_EXCEEDED);

    private final ClientConfig config;
    private final List<String> addresses;
    private final Map<String, ManagedChannel> channels = new HashMap<>();
    private final long producer = new SecureRandom().nextLong(1, Long.MAX_VALUE);
    private long sequence;
    private @Nullable String leader;

    public ClusterClient(ClientConfig config) {
        this.config = config;
        this.addresses = new ArrayList<>(config.seeds());
    }

    @Override
    public long append(List<byte[]> values) throws IOException, InterruptedException {
        // Numbered once, outside the loop: every attempt is the same append.
        var request = ProduceRequest.newBuilder().setProducerId(producer).setSequence(++sequence);
        values.forEach(value -> request.addValues(ByteString.copyFrom(value)));
        long begun = System.nanoTime();
        for (long pause = 10; ; pause = Math.min(100, 2 * pause)) {
            try {
                leader = leader == null ? findLeader() : leader;
                return stub(leader).produce(request.build()).getOffset();
            } catch (StatusRuntimeException failure) {
                // gRPC says UNKNOWN if a connection closes during a write.
                boolean isBroken = failure.getCause() instanceof ClosedChannelException;
                if (!isBroken && !REPEATABLE.contains(failure.getStatus().getCode())) {
                    throw failure; // the next leader would say the same
                }
                leader = null;
                if (System.nanoTime() - begun > config.patience().toNanos()) {
                    throw new IOException("no leader has acknowledged the append", failure);
                }
            }
            Thread.sleep(pause);
        }
    }

    // Asks all servers, and believes the leader that most of them name.
    private String findLeader() {
        List<String> named = new ArrayList<>();
        for (int i = 0; i < addresses.size(); i++) {
            for (Server server : ask(addresses.get(i))) {
                if (!addresses.contains(server.getRpcAddr())) {
                    addresses.add(server.getRpcAddr());
                }
                if (server.getIsLeader()) {
                    named.add(server.getRpcAddr());
                }
            }
        }
        return named.stream()
                .max(Comparator.comparingInt(one -> Collections.frequency(named, one)))
                .orElseThrow(Status.UNAVAILABLE::asRuntimeException);
    }

    private List<Server> ask(String address) {
        try {
            return stub(address)
                    .getServers(GetServersRequest.getDefaultInstance())
                    .getServersList();
        } catch (StatusRuntimeException _) {
            return List.of();
        }
    }

    private LogGrpc.LogBlockingStub stub(String address) {
        ManagedChannel channel = channels.computeIfAbsent(address, config.connect());
        return LogGrpc.newBlockingStub(channel).withDeadlineAfter(config.timeout());
    }

    @Override
    public void close() {
        channels.values().forEach(ManagedChannel::shutdownNow);
    }
}
