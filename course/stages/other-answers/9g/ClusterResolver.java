package mylog.client;

import io.grpc.Attributes;
import io.grpc.EquivalentAddressGroup;
import io.grpc.ManagedChannel;
import io.grpc.NameResolver;
import io.grpc.Status;
import io.grpc.StatusOr;
import io.grpc.StatusRuntimeException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import mylog.v1.GetServersRequest;
import mylog.v1.LogGrpc;
import mylog.v1.Server;
import proglog.course.client.ResolverConfig;

/// A resolver without futures or a timer: a thread of its own asks one server after the other.
public final class ClusterResolver extends NameResolver {

    private final ResolverConfig config;
    private final Args args;
    private final Semaphore wakeUps = new Semaphore(0);
    private final List<String> known; // only for the thread
    private final Map<String, ManagedChannel> channels = new HashMap<>(); // guarded by this
    private volatile boolean isShutDown;

    public ClusterResolver(ResolverConfig config, Args args) {
        this.config = config;
        this.args = args;
        this.known = new ArrayList<>(config.seeds().stream().distinct().toList());
    }

    @Override
    public String getServiceAuthority() {
        return "localhost";
    }

    @Override
    public void start(Listener2 listener) {
        Thread.ofVirtual().name("resolver").start(() -> poll(listener));
    }

    private void poll(Listener2 listener) {
        try {
            while (!isShutDown) {
                Map<String, Integer> votes = round();
                args.getSynchronizationContext().execute(() -> report(votes, listener));
                if (wakeUps.tryAcquire(config.interval().toNanos(), TimeUnit.NANOSECONDS)) {
                    wakeUps.drainPermits();
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /// How many responses name each server of the most frequent list as the leader.
    private Map<String, Integer> round() {
        Map<String, Integer> votes = new TreeMap<>();
        List<List<String>> lists = new ArrayList<>();
        for (int i = 0; i < known.size(); i++) {
            List<Server> servers = ask(known.get(i));
            lists.add(servers.stream().map(Server::getRpcAddr).sorted().toList());
            for (Server server : servers) {
                votes.merge(server.getRpcAddr(), server.getIsLeader() ? 1 : 0, Integer::sum);
                if (!known.contains(server.getRpcAddr())) {
                    known.add(server.getRpcAddr());
                }
            }
        }
        lists.stream()
                .filter(list -> !list.isEmpty())
                .max(Comparator.comparingInt(list -> Collections.frequency(lists, list)))
                .ifPresent(votes.keySet()::retainAll);
        return votes;
    }

    private List<Server> ask(String address) {
        try {
            return LogGrpc.newBlockingStub(channel(address))
                    .withDeadlineAfter(config.timeout())
                    .getServers(GetServersRequest.getDefaultInstance())
                    .getServersList();
        } catch (StatusRuntimeException _) {
            return List.of();
        }
    }

    private synchronized ManagedChannel channel(String address) {
        if (isShutDown) {
            throw Status.CANCELLED.asRuntimeException();
        }
        return channels.computeIfAbsent(address, config.connect());
    }

    private void report(Map<String, Integer> votes, Listener2 listener) {
        if (isShutDown) {
            return;
        }
        if (votes.isEmpty()) {
            listener.onError(Status.UNAVAILABLE.withDescription("no server responds"));
            return;
        }
        List<EquivalentAddressGroup> groups = new ArrayList<>();
        votes.forEach((address, count) -> groups.add(group(address, 2 * count > votes.size())));
        listener.onResult(
                ResolutionResult.newBuilder()
                        .setAddressesOrError(StatusOr.fromValue(groups))
                        .build());
    }

    private EquivalentAddressGroup group(String address, boolean isLeader) {
        var role = Attributes.newBuilder().set(ResolverConfig.IS_LEADER, isLeader).build();
        return new EquivalentAddressGroup(config.socketAddress().apply(address), role);
    }

    @Override
    public void refresh() {
        wakeUps.release();
    }

    @Override
    public synchronized void shutdown() {
        isShutDown = true;
        wakeUps.release();
        channels.values().forEach(ManagedChannel::shutdownNow);
    }
}
