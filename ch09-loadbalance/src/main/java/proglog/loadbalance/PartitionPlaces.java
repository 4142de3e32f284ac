package proglog.loadbalance;

import io.grpc.CallOptions;
import io.grpc.Context;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import proglog.logs.v1.CopyInfo;
import proglog.logs.v1.LogInfo;
import proglog.logs.v1.LogsGrpc;
import proglog.v1.GetServersRequest;
import proglog.v1.GetServersResponse;
import proglog.v1.Server;

/// Where a partition is: the response that has named the newest leader. Thread-safe.
///
/// A server passes on a call that is not for it, so an old response costs a hop. But a server that
/// hangs or is cut off passes nothing on. A response with a leader names a majority of the
/// replicas, and one of those takes part in each later election. So they are asked in turn.
final class PartitionPlaces {

    /// The addresses of the servers that should get a call, the best first.
    static final CallOptions.Key<List<String>> PREFERRED =
            CallOptions.Key.create("proglog-servers");

    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration USUAL_PERIOD = Duration.ofSeconds(1); // between two questions
    private static final int REQUESTS_PER_QUESTION = 8;

    private final ManagedChannel cluster;
    private final String name;
    private final long id;
    private final SeenOffsets seen = new SeenOffsets();
    private final AtomicLong askedAt = new AtomicLong(System.nanoTime());
    private final AtomicInteger requests = new AtomicInteger(); // since the last question
    private final AtomicInteger turn = new AtomicInteger();
    private volatile GetServersResponse known =
            GetServersResponse.getDefaultInstance(); // written under this

    private volatile long listedEpoch; // of the leader that a list has named; written under this

    PartitionPlaces(ManagedChannel cluster, String name, long id, GetServersResponse first) {
        this.cluster = cluster;
        this.name = name;
        this.id = id;
        learn(first);
    }

    /// The servers of `log` by its description, which has no leader epoch. Empty unless the log is
    /// healthy, and `addresses` has all its nodes.
    static Optional<GetServersResponse> listed(LogInfo log, Map<String, String> addresses) {
        GetServersResponse.Builder servers = GetServersResponse.newBuilder();
        for (CopyInfo replica : log.getCopiesList()) {
            String address = addresses.get(replica.getNode());
            if (address == null
                    || replica.getRole() != CopyInfo.Role.ROLE_VOTER
                    || !replica.getProblem().isEmpty()) {
                return Optional.empty();
            }
            servers.addServersBuilder()
                    .setRpcAddr(address)
                    .setIsLeader(replica.getNode().equals(log.getLeader()));
        }
        return Optional.of(servers.build()).filter(all -> leader(all).isPresent());
    }

    private static Optional<String> leader(GetServersResponse said) {
        return said.getServersList().stream()
                .filter(Server::getIsLeader)
                .map(Server::getRpcAddr)
                .findAny();
    }

    ManagedChannel cluster() {
        return cluster;
    }

    String name() {
        return name;
    }

    long id() {
        return id;
    }

    /// How far this client has seen the log, as values or as envelopes.
    SeenOffsets seen() {
        return seen;
    }

    /// Grows with each new leader; 0 until one is known, and for the one that was [#listed].
    long leaderEpoch() {
        long epoch = known.getLeaderEpoch();
        return epoch == listedEpoch ? 0 : epoch;
    }

    /// The servers with a replica that are up: the leader first, or last. None until a leader is
    /// known.
    List<String> addresses(boolean leaderFirst) {
        List<Server> servers = new ArrayList<>(known.getServersList());
        Collections.shuffle(servers);
        servers.sort(Comparator.comparing(server -> server.getIsLeader() != leaderFirst));
        return servers.stream().map(Server::getRpcAddr).toList();
    }

    /// Takes what a server says, unless it names no leader or an earlier one.
    synchronized void learn(GetServersResponse said) {
        if (leader(said).isPresent() && said.getLeaderEpoch() >= known.getLeaderEpoch()) {
            if (known.getLeaderEpoch() == 0 && leader(known).equals(leader(said))) {
                listedEpoch = said.getLeaderEpoch();
            }
            known = said;
        }
    }

    /// Notes a request, and now and then asks where the log is. A question before each rare request
    /// would double the calls of a client that uses many partitions.
    void countRequest() {
        if (requests.incrementAndGet() >= REQUESTS_PER_QUESTION) {
            refresh(USUAL_PERIOD);
        }
    }

    /// Asks the next server in the background, unless one was asked within `period`.
    void refresh(Duration period) {
        long now = System.nanoTime();
        long before = askedAt.get();
        if (now - before < period.toNanos() || !askedAt.compareAndSet(before, now)) {
            return;
        }
        requests.set(0);
        List<String> addresses = new ArrayList<>(addresses(true));
        Collections.sort(addresses);
        Collections.rotate(addresses, turn.getAndIncrement());
        Metadata headers = LogCalls.naming(name, id);
        Context.ROOT.run(() ->
                LogsGrpc.newStub(cluster)
                        .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers))
                        .withOption(PREFERRED, addresses)
                        .withDeadlineAfter(ANSWER_TIMEOUT.toNanos(), TimeUnit.NANOSECONDS)
                        .getServers(GetServersRequest.getDefaultInstance(), new Answer()));
    }

    private final class Answer implements StreamObserver<GetServersResponse> {

        @Override
        public void onNext(GetServersResponse answer) {
            learn(answer);
        }

        @Override
        public void onError(Throwable failure) {} // the next time another server is asked

        @Override
        public void onCompleted() {}
    }
}
