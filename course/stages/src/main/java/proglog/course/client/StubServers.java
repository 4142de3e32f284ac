package proglog.course.client;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.SequencedSet;
import java.util.concurrent.CompletableFuture;
import proglog.course.ListLog;
import proglog.course.client.Tally.Reply;
import proglog.v1.ProduceRequest;
import proglog.v1.ProduceResponse;

/// The servers on which a client is checked alone. They respond in no time, so what passes between
/// two calls is the client's pause. A script's events come between the calls. For many threads.
final class StubServers extends Network {

    static final String APPENDER = "append";
    private static final long LONGEST_WAIT_NANOS = 1_000_000_000;

    /// What a script has made of a server. At first `a` leads.
    final class Stub {
        Status calls = Status.OK;
        Status appends = Status.OK;
        boolean isCutOff;
        List<String> voters = names;
        String leader = "a";

        /// Its response to `GetServers`.
        Reply reply() {
            return new Reply(calls.isOk() ? voters : List.of(), leader);
        }
    }

    /// @param blocks whether the append's own thread waits for it in a blocking stub
    /// @param isAside whether it is a `GetServers` of another thread, maybe of an earlier attempt
    record Call(
            String server,
            HeldCall<?, ?> held,
            boolean isProduce,
            boolean blocks,
            boolean isAside,
            Status status,
            long offset) {

        ProduceRequest request() {
            try {
                return ProduceRequest.parseFrom(held.request);
            } catch (InvalidProtocolBufferException e) {
                throw new IllegalStateException(e);
            }
        }
    }

    private record Event(int afterCalls, Runnable action) {}

    /// The servers that the client has surely heard of, first the one that it has not called for
    /// the longest time. It need not look at each response to calls that it makes all at once.
    final SequencedSet<String> told = new LinkedHashSet<>();

    /// Until when a frozen server keeps the client waiting.
    volatile long frozenUntil = System.nanoTime();

    private final List<Stub> stubs = names.stream().map(_ -> new Stub()).toList();
    private final List<Call> calls = new ArrayList<>();
    private final List<Event> events = new ArrayList<>();
    // For each server, why the client may not know it, and the step that shows each reason.
    private final Map<String, Map<String, Integer>> clues = new HashMap<>();
    private boolean hasListed;
    private long offset = ListLog.FAR;

    StubServers(int size, boolean isOneHost) {
        super(size, isOneHost);
    }

    Stub stub(String name) {
        return stubs.get(names.indexOf(name));
    }

    /// Runs `action` when the next append has made so many calls, and makes another.
    synchronized void after(int count, Runnable action) {
        events.add(new Event(count, action));
    }

    synchronized boolean hasEvents() {
        return !events.isEmpty();
    }

    /// Those of the current append.
    synchronized List<Call> calls() {
        return List.copyOf(calls);
    }

    synchronized List<Call> endAppend() {
        List<Call> made = calls();
        calls.clear();
        events.clear();
        return made;
    }

    /// Ends the faults of a server, which then knows these voters and their leader.
    synchronized void heal(String name, List<String> voters, String leader) {
        step("`%s` is well, and knows that `%s` leads %s".formatted(name, leader, voters));
        Stub stub = stub(name);
        stub.calls = Status.OK;
        stub.appends = Status.OK;
        stub.isCutOff = false;
        stub.voters = voters;
        stub.leader = leader;
    }

    ManagedChannel open(String address) {
        return connect(address, HeldCall.holding(call -> respond(name(address), call)));
    }

    private synchronized void respond(String server, HeldCall<?, ?> held) {
        while (hasEvents() && events.getFirst().afterCalls() <= calls.size()) {
            events.removeFirst().action().run();
        }
        boolean isProduce = "Produce".equals(held.method.getBareMethodName());
        boolean isOwn = Thread.currentThread().getName().equals(APPENDER);
        boolean blocks = isOwn && held.options.getExecutor() instanceof Queue; // its caller runs it
        Status status = status(server, isProduce);
        offset += 2;
        calls.add(new Call(server, held, isProduce, blocks, !isOwn && !isProduce, status, offset));
        String call = "%s on `%s`: ".formatted(held.method.getBareMethodName(), server);
        Reply reply = status.isOk() && !isProduce ? stub(server).reply() : new Reply(List.of(), "");
        step(call + (isProduce || !status.isOk() ? text(status) : reply.inOrder()));
        noteClues(calls.getLast(), reply);
        if (told.remove(server)) {
            told.addLast(server);
        }
        List<String> heard = blocks ? reply.servers() : List.of();
        heard.stream().filter(name -> !told.contains(name)).forEach(told::addFirst);
        MessageLite response =
                isProduce ? ProduceResponse.newBuilder().setOffset(offset).build() : reply.of(this);
        boolean waits = status.getCode() == Status.Code.DEADLINE_EXCEEDED;
        long nanos = waits && held.left < LONGEST_WAIT_NANOS ? Math.max(0, held.left) : 0;
        frozenUntil = Math.max(frozenUntil, held.begun + nanos);
        if (held.options.isWaitForReady() && held.left == Long.MAX_VALUE && !status.isOk()) {
            step("the call waits for a connection that never comes");
        } else if (blocks && nanos == 0) {
            held.end(status, response);
        } else {
            CompletableFuture.delayedExecutor(nanos, NANOSECONDS, Thread::startVirtualThread)
                    .execute(() -> held.end(status, response));
        }
    }

    // Only a GetServers shows that the client has a server among its addresses.
    private void noteClues(Call call, Reply reply) {
        if (!call.isProduce()) {
            clues.remove(call.server());
        }
        if (!call.status().isOk()) {
            note(
                    call.server(),
                    "A call to `%s` fails in step %s. It may come back, so forget none.");
        } else if (!call.isProduce()) {
            names.forEach(name -> noteListing(name, reply));
            hasListed = true;
        }
    }

    private void noteListing(String name, Reply reply) {
        int place = reply.servers().indexOf(name);
        int leader = reply.servers().indexOf(reply.leader());
        if (place < 0 && told.contains(name)) {
            note(name, "`%s` is not listed in step %s. A list may be out of date, so forget none.");
        } else if (place >= 0 && !told.contains(name) && !clues.containsKey(name)) {
            note(
                    name,
                    "`%s` is listed in step %s. Add each listed address that you lack"
                            + (leader < 0 ? ", also from a response that names no leader" : "")
                            + (leader >= 0 && place > leader ? ", also one behind the leader" : "")
                            + (hasListed ? ", and not only from the first response." : "."));
        }
    }

    private void note(String server, String clue) {
        clues.computeIfAbsent(server, _ -> new LinkedHashMap<>()).putIfAbsent(clue, steps().size());
    }

    /// Advice about a server that none of these calls asks who leads, if possible one that is up.
    synchronized Optional<String> whyNotAsked(List<Call> made) {
        var asked = made.stream().filter(call -> !call.isProduce()).map(Call::server).toList();
        return names.stream()
                .filter(name -> clues.containsKey(name) && !asked.contains(name))
                .min(Comparator.comparing(name -> !stub(name).calls.isOk()))
                .map(this::advice);
    }

    private String advice(String server) {
        var advice = new StringBuilder("The client does not ask `%s` who leads.".formatted(server));
        clues.getOrDefault(server, Map.of())
                .forEach((clue, step) -> advice.append('\n').append(clue.formatted(server, step)));
        return advice.toString();
    }

    private Status status(String server, boolean isProduce) {
        if (!names.contains(server) || !openChannels().contains(server)) {
            return Status.UNAVAILABLE;
        }
        Stub stub = stub(server);
        if (!isProduce || !stub.calls.isOk()) {
            return stub.calls;
        }
        Status refusal = stub.isCutOff ? Status.ABORTED : stub.appends;
        return stub.leader.equals(server) ? refusal : Status.UNAVAILABLE;
    }

    static String text(Status status) {
        return status.getCode() + (status.getCause() == null ? "" : " from " + status.getCause());
    }
}
