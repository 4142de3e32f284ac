package proglog.course.client;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import proglog.ProducerSequence;
import proglog.course.ListLog;
import proglog.course.client.ScriptedRaft.Snapshot;
import proglog.v1.ProduceRequest;

/// Appends at the reader's servers, and what these have to remember in stage retries. For one
/// thread.
final class Appends {

    /// How many of a producer's last appends a server knows.
    static final int KNOWN = 64;

    private static final String NEW =
            """
            Only a known pair is a retry. Any other sequence is new, whether it is higher or lower.
            Producer 0 means that the client has no id. Store each of its appends.\
            """;
    private static final String RETRY =
            """
            Put the pair into the command, so that the state machine of every server remembers it.
            Keep each producer's last 64, however much the others append, and evict only the oldest.
            A silent producer may still retry, so the lesson rules out forgetting a producer.\
            """;
    private static final String SNAPSHOT =
            """
            A snapshot replaces the commands before it, so all that goes for a snapshot, too.
            Write what you remember, in order, and the inner machine's state. Close neither stream.
            Read exactly the first part, also from a stream that returns few bytes at a time.
            Raft also restores a machine that is not empty. Write ids as longs; offsets are longs.\
            """;

    final ScriptedCluster cluster;
    private final DirectCalls calls;
    private final boolean isLong;
    private final Map<ProducerSequence, Long> offsets = new HashMap<>();
    private final Map<ProducerSequence, Integer> firstSteps = new HashMap<>();
    private final Map<Long, List<ProduceRequest>> stored = new HashMap<>();
    private final List<String> log = new ArrayList<>();
    private String snapshots = ""; // advice, once there has been one

    /// @param isLong whether the servers have a [LongLogMachine], which takes a command for a value
    Appends(ScriptedCluster cluster, boolean isLong) {
        this.cluster = cluster;
        this.calls = new DirectCalls(cluster);
        this.isLong = isLong;
    }

    static ProduceRequest request(long producer, long sequence, String... values) {
        var request = ProduceRequest.newBuilder().setProducerId(producer).setSequence(sequence);
        List.of(values).forEach(value -> request.addValues(ByteString.copyFromUtf8(value)));
        return request.build();
    }

    /// The appends of this producer that a server must know, the last one first.
    List<ProduceRequest> known(long producer) {
        return stored.getOrDefault(producer, List.of()).reversed().stream().limit(KNOWN).toList();
    }

    /// Sends one request with `Produce`, or several on a stream.
    void send(List<ProduceRequest> requests) {
        String leader = cluster.leader();
        cluster.step("`%s` gets %s".formatted(leader, text(requests.getFirst())));
        int step = cluster.steps().size();
        requests.forEach(request -> firstSteps.putIfAbsent(name(request), step));
        if (requests.size() > 1) {
            String last = text(requests.getLast());
            cluster.step("that stream has %s requests, up to %s".formatted(requests.size(), last));
        }
        List<Boolean> retries = new ArrayList<>();
        List<Long> expected = new ArrayList<>();
        for (ProduceRequest request : requests) {
            retries.add(offsets.containsKey(name(request)));
            expected.add(offsetOf(request));
        }
        List<Long> found =
                cluster.withinRounds(
                        retries.stream().mapToInt(isRetry -> isRetry ? 2 : 1).sum(),
                        "An append needs no barrier. It is one command, and a retry at most two.",
                        () -> produce(leader, requests));
        for (int i = 0; i < requests.size(); i++) {
            Object offset = i < found.size() ? found.get(i) : "none";
            if (!expected.get(i).equals(offset)) {
                cluster.step("the response to %s has %s".formatted(text(requests.get(i)), offset));
                String broken =
                        retries.get(i)
                                ? "A retry should get the offset of its first attempt, %s, from"
                                        + " step "
                                        + firstSteps.get(name(requests.get(i)))
                                        + "."
                                : "A new append should be stored at offset %s.";
                String advice = (retries.get(i) ? RETRY : NEW) + snapshots;
                throw cluster.story(broken.formatted(expected.get(i)), advice, null);
            }
        }
        requireLog(leader);
    }

    private long offsetOf(ProduceRequest request) {
        long end = (isLong ? ListLog.FAR : 0) + log.size();
        Long first = name(request).isNone() ? null : offsets.putIfAbsent(name(request), end);
        if (first != null) {
            return first;
        }
        stored.computeIfAbsent(request.getProducerId(), _ -> new ArrayList<>()).add(request);
        var values = request.getValuesList().stream().map(ByteString::toStringUtf8);
        values.limit(isLong ? 1 : Long.MAX_VALUE).forEach(log::add);
        return end;
    }

    private List<Long> produce(String leader, List<ProduceRequest> requests) {
        String advice =
                "This server leads. Does its state machine read the command as written? Produce and"
                        + " ProduceStream should both call append(values, sequence).";
        return requests.size() > 1
                ? calls.stream(leader, advice, requests)
                : List.of(
                        calls.call(leader, advice, to -> to.produce(requests.getFirst()))
                                .getOffset());
    }

    private static ProducerSequence name(ProduceRequest request) {
        return new ProducerSequence(request.getProducerId(), request.getSequence());
    }

    private static String text(ProduceRequest request) {
        return "sequence " + request.getSequence() + " of producer " + request.getProducerId();
    }

    private void requireLog(String server) {
        List<String> found = cluster.server(server).log.texts();
        cluster.require(
                isLong || found.equals(log),
                "The log of `%s` should have the %s values as they were sent, but has %s records."
                        .formatted(server, log.size(), found.size()),
                "Store a new append once, and pass the bytes of LogMachine.command(values) on"
                        + " unchanged. Raft applies all commands again after a restart, also the"
                        + " retries. Skip the same ones."
                        + snapshots);
    }

    Snapshot save(int readBytes) {
        String leader = cluster.leader();
        cluster.step(
                "`%s` takes a snapshot, of which a read returns up to %s bytes"
                        .formatted(leader, readBytes));
        try {
            return cluster.server(leader).raft().save(readBytes);
        } catch (IOException | RuntimeException failure) {
            throw cluster.story("A snapshot failed with `" + failure + "`.", SNAPSHOT, failure);
        } finally {
            requireOpen(leader);
        }
    }

    /// Makes `server` the leader after a restart, or after Raft has sent it the snapshot.
    void handOver(String server, Optional<Snapshot> snapshot, boolean restarts) {
        snapshots = snapshot.isPresent() ? "\n" + SNAPSHOT : snapshots;
        ScriptedRaft running = cluster.server(server).raft();
        try {
            if (restarts) {
                cluster.restart(server, snapshot);
            } else if (snapshot.isPresent() && snapshot.get().applied() >= running.applied()) {
                cluster.step("`%s` gets a snapshot, without a restart".formatted(server));
                running.restore(snapshot.get());
            }
            cluster.elect(server);
        } catch (IOException | RuntimeException failure) {
            String broken = "A server failed with `%s`.".formatted(failure);
            throw cluster.story(broken, RETRY + snapshots, failure);
        }
        requireOpen(server);
        requireLog(server);
    }

    // Only beside a LongLogMachine is it certain that the reader's code has closed the stream.
    private void requireOpen(String server) {
        cluster.require(
                !isLong || !cluster.server(server).raft().hasClosed,
                "The machine has closed the stream of a snapshot.",
                SNAPSHOT);
    }
}
