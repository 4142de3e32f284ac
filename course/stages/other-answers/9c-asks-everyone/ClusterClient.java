package mylog.client;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import mylog.v1.GetServersRequest;
import mylog.v1.GetServersResponse;
import mylog.v1.LogGrpc;
import mylog.v1.ProduceRequest;
import mylog.v1.Server;
import proglog.course.Client;
import proglog.course.ClientConfig;

/// Asks all servers at once, and tries each leader that they name, the most named first. After a
/// success it keeps only the leader's channel. Not thread-safe.
public final class ClusterClient implements Client {

    private final ClientConfig config;
    private final SecureRandom random = new SecureRandom();
    private final long producer = random.longs().filter(id -> id != 0).findFirst().orElseThrow();
    private final Set<String> known;
    private final Map<String, ManagedChannel> channels = new HashMap<>();
    private final List<String> leaders = new ArrayList<>(); // named, and not yet failed
    private long sequence;

    public ClusterClient(ClientConfig config) {
        this.config = config;
        this.known = new LinkedHashSet<>(config.seeds());
    }

    @Override
    public long append(List<byte[]> values) throws IOException, InterruptedException {
        var request = ProduceRequest.newBuilder().setProducerId(producer).setSequence(++sequence);
        values.forEach(value -> request.addValues(ByteString.copyFrom(value)));
        long begun = System.nanoTime();
        do {
            if (leaders.isEmpty()) {
                askEveryone();
            }
            try {
                if (!leaders.isEmpty()) {
                    return produce(leaders.getFirst(), request.build());
                }
            } catch (StatusRuntimeException failure) {
                if (!mayGetBetter(failure)) {
                    throw failure;
                }
                leaders.removeFirst();
            }
            Thread.sleep(random.nextInt(12, 70));
        } while (System.nanoTime() - begun < config.patience().toNanos());
        throw new IOException("no leader has acknowledged the append");
    }

    private long produce(String leader, ProduceRequest request) {
        var stub = LogGrpc.newBlockingStub(channel(leader)).withDeadlineAfter(config.timeout());
        long offset = stub.produce(request).getOffset();
        leaders.retainAll(List.of(leader));
        for (String address : List.copyOf(channels.keySet())) {
            if (!address.equals(leader)) {
                channels.remove(address).shutdownNow();
            }
        }
        return offset;
    }

    private static boolean mayGetBetter(StatusRuntimeException failure) {
        return switch (failure.getStatus().getCode()) {
            case UNAVAILABLE, ABORTED, DEADLINE_EXCEEDED -> true;
            default -> failure.getCause() instanceof ClosedChannelException;
        };
    }

    private void askEveryone() throws InterruptedException {
        List<Future<GetServersResponse>> calls = new ArrayList<>();
        for (String address : known) {
            var stub = LogGrpc.newFutureStub(channel(address)).withDeadlineAfter(config.timeout());
            calls.add(stub.getServers(GetServersRequest.getDefaultInstance()));
        }
        List<String> named = new ArrayList<>();
        for (Future<GetServersResponse> call : calls) {
            try {
                for (Server server : call.get().getServersList()) {
                    known.add(server.getRpcAddr());
                    if (server.getIsLeader()) {
                        named.add(server.getRpcAddr());
                    }
                }
            } catch (ExecutionException _) {
                // This server names nobody.
            }
        }
        leaders.addAll(new LinkedHashSet<>(named));
        leaders.sort(Comparator.comparingInt((String one) -> -Collections.frequency(named, one)));
    }

    private ManagedChannel channel(String address) {
        return channels.computeIfAbsent(address, config.connect());
    }

    @Override
    public void close() {
        channels.values().forEach(ManagedChannel::shutdownNow);
    }
}
