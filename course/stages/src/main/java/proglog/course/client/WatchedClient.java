package proglog.course.client;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import proglog.Deadline;
import proglog.course.Client;
import proglog.course.ClientConfig;
import proglog.course.client.StubServers.Call;
import proglog.v1.ProduceRequest;

/// Calls the reader's client, and holds each append to the rules of its stage and the earlier ones.
/// For one thread at a time.
final class WatchedClient {

    /// A time that no scripted call or election comes near.
    static final Duration AMPLE = Duration.ofHours(1);

    /// Describes a failure that every leader would repeat.
    static final String REJECTED = "the server rejects this append";

    private static final Duration LIMIT = Duration.ofSeconds(15);
    private static final Duration TICK = Duration.ofMillis(5);
    private static final int TICKS_OF_A_LONG_PAUSE = 22;
    private static final long SHORTEST_PAUSE_NANOS = 9_700_000;
    private static final int MOST_CALLS = 70; // enough for a client that asks servers at random
    private static final int CALLS_OF_A_ROUND = 12; // enough for one that asks them in turn
    private static final String PAUSE =
            "Pause 10 to 100 ms after a failed call, and when no leader is known, however many"
                    + " attempts have failed.";
    private static final String PATIENCE =
            "Throw an IOException when config.patience() has passed since this append began.";

    /// The stages that write the client.
    enum Stage {
        FIND_LEADER,
        FOLLOW_LEADER,
        RETRIES
    }

    /// What a check tells the client.
    record Settings(List<String> seeds, Duration timeout, Duration patience) {}

    final StubServers servers;
    private final Client client;
    private final Duration timeout;
    private final Duration patience;
    private final boolean isHurried; // on a busy machine, any append may then fail
    private final Stage stage;
    private final int mostCalls;
    private final long created = System.nanoTime();
    private boolean knowsLeader;
    private int spareCalls; // that other threads may still make for the last search
    private int longPauses;
    private long appends;
    private ProduceRequest last = ProduceRequest.getDefaultInstance();

    WatchedClient(StubServers servers, Stage stage, Settings its, ClientChecks checks) {
        this.servers = servers;
        this.stage = stage;
        mostCalls = checks.isShrinking ? CALLS_OF_A_ROUND : MOST_CALLS; // each costs a pause
        timeout = its.timeout();
        patience = its.patience();
        isHurried = patience.compareTo(AMPLE) < 0;
        servers.told.addAll(its.seeds());
        servers.step(
                "a client starts with %s, a timeout of %s ms and a patience of %s ms"
                        .formatted(its.seeds(), timeout.toMillis(), patience.toMillis()));
        List<String> seeds = servers.addresses(its.seeds());
        client = checks.client(new ClientConfig(seeds, servers::open, timeout, patience));
    }

    private boolean follows() {
        return stage != Stage.FIND_LEADER;
    }

    /// The id in its last request.
    long producer() {
        return last.getProducerId();
    }

    void append(String advice, String... values) {
        append(advice, Stream.of(values).map(ByteString::copyFromUtf8).toList());
    }

    /// @param advice for an append that fails or goes on, although it should succeed
    void append(String advice, List<ByteString> values) {
        int bytes = values.stream().mapToInt(ByteString::size).sum();
        servers.step("the program appends %s values of %s bytes".formatted(values.size(), bytes));
        appends++;
        boolean mayFail = !follows() && servers.hasEvents();
        int channels = servers.channels().size();
        long begun = System.nanoTime();
        Future<Long> append = run(advice, values.stream().map(ByteString::toByteArray).toList());
        Duration took = Duration.ofNanos(System.nanoTime() - begun);
        boolean isStored = append.state() == Future.State.SUCCESS;
        Object result = isStored ? append.resultNow() : append.exceptionNow();
        if (result instanceof UnsupportedOperationException unwritten) {
            throw unwritten;
        }
        servers.step((isStored ? "the append returns " : "the append throws ") + result);
        List<Call> calls = servers.endAppend();
        List<Call> sent = calls.stream().filter(Call::isProduce).toList();
        judgeRequests(sent, values);
        judgeAttempts(calls);
        judgeDeadlines(calls, begun);
        judgeCost(calls, sent, channels);
        knowsLeader = isStored;
        if (isStored) {
            servers.require(
                    !sent.isEmpty()
                            && sent.getLast().status().isOk()
                            && sent.getLast().offset() == append.resultNow(),
                    "The append returns %s, which no server has acknowledged.".formatted(result),
                    "Return the offset in the response of a Produce that succeeds, a long.");
        } else if (!mayFail && sent.stream().noneMatch(WatchedClient::isRejected)) {
            judgeFailure(append.exceptionNow(), took, advice);
        }
    }

    // A busy machine makes the ticks fewer, so it makes no pause look long.
    private Future<Long> run(String advice, List<byte[]> values) {
        FutureTask<Long> append = new FutureTask<>(() -> client.append(values));
        Thread thread = Thread.ofVirtual().name(StubServers.APPENDER).start(append);
        Deadline limit = Deadline.after(LIMIT);
        Deadline late = Deadline.never();
        Set<Integer> latePauses = new HashSet<>();
        try {
            for (int ticks = 0, seen = 0, settled = 0; !thread.join(TICK); ) {
                int made = servers.calls().size();
                boolean pauses =
                        thread.getState() == Thread.State.TIMED_WAITING
                                && System.nanoTime() - servers.frozenUntil > 0;
                ticks = !pauses ? 0 : made == seen ? ticks + 1 : 1;
                late = seen == 0 && made > 0 ? Deadline.after(patience) : late;
                seen = made;
                settled = isHurried || servers.hasEvents() ? made : settled;
                if (follows() && pauses && ticks % TICKS_OF_A_LONG_PAUSE == 0 && ++longPauses > 1) {
                    Stream.of(thread.getStackTrace())
                            .filter(frame -> frame.getClassName().startsWith("mylog."))
                            .forEach(frame -> servers.step("the append waits at " + frame));
                    throw servers.story("The client pauses for more than 100 ms.", PAUSE, null);
                }
                servers.require(
                        !(pauses && late.hasPassed() && latePauses.add(made))
                                || latePauses.size() <= servers.names.size() + 1,
                        "The client went on trying when its patience was used up.",
                        PATIENCE);
                if (made > settled + mostCalls) {
                    judgeAttempts(servers.calls());
                    List<Call> last = servers.calls().subList(settled, made);
                    boolean searches = follows() && !last.stream().allMatch(Call::isProduce);
                    String cause = searches ? servers.whyNotAsked(last).orElse(advice) : advice;
                    throw servers.story("An append does not arrive at the leader.", cause, null);
                }
                if (limit.hasPassed()) {
                    throw servers.stall("An append has not ended after 15 s.", advice);
                }
            }
            return append;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("the check was interrupted", e);
        } finally {
            append.cancel(true);
        }
    }

    private static boolean isRejected(Call call) {
        return REJECTED.equals(call.status().getDescription());
    }

    private void judgeRequests(List<Call> sent, List<ByteString> values) {
        ProduceRequest before = last;
        for (Call call : sent) {
            ProduceRequest request = call.request();
            servers.require(
                    request.getValuesList().equals(values),
                    "A request does not have the values of its append.",
                    "An append is one Produce, with everything in the request's values. A value is"
                            + " any bytes, or none: use ByteString.copyFrom(value).");
            if (stage == Stage.RETRIES) {
                judgeName(request, before);
            }
            last = request;
        }
    }

    // An append that has sent nothing may keep its number for the next one.
    private void judgeName(ProduceRequest request, ProduceRequest ofTheLastAppend) {
        long sequence = request.getSequence();
        long previous = ofTheLastAppend.getSequence();
        servers.require(
                request.getProducerId() != 0
                        && (producer() == 0 || producer() == request.getProducerId()),
                "The client should send one producer_id other than 0, but sends %s."
                        .formatted(request.getProducerId()),
                "Choose a random id once for each client.");
        servers.require(
                last.getSequence() == previous || last.getSequence() == sequence,
                "A retry has the sequence %s, and the attempt before it had %s."
                        .formatted(sequence, last.getSequence()),
                "Send every attempt of an append with the same sequence, whatever has failed.");
        servers.require(
                previous < sequence && sequence <= appends,
                "Append number %s has the sequence %s.".formatted(appends, sequence),
                "Count the appends from 1 on. One that has thrown may be stored all the same. Its"
                        + " number is used up.");
    }

    private void judgeAttempts(List<Call> all) {
        List<Call> calls = all.stream().filter(call -> !call.isAside()).toList();
        for (Call call : calls.subList(0, Math.max(0, calls.size() - 1))) {
            servers.require(
                    !isRejected(call),
                    "The client retried an append after `%s`.".formatted(call.status().getCode()),
                    "Retry only after UNAVAILABLE, ABORTED, DEADLINE_EXCEEDED and a"
                            + " ClosedChannelException. Every leader would give this response.");
            servers.require(
                    isHurried || !call.isProduce() || !call.status().isOk(),
                    "The client made another call when its append was acknowledged.",
                    "An append is one Produce. Return the offset in its response.");
        }
        if (follows() && !isHurried) { // or else the last pause may be cut short
            for (String server : servers.names) {
                judgePauses(calls, server, true);
                judgePauses(calls, server, false);
            }
        }
    }

    // A deadline may also end with the patience, which a client may round.
    private void judgeDeadlines(List<Call> calls, long appendBegun) {
        long since = appendBegun;
        for (Call call : calls) {
            long earliest =
                    Math.min(
                            (call.isAside() ? created : since) + timeout.toNanos(),
                            (call.isAside() ? created : appendBegun)
                                    + patience.minusMillis(2).toNanos());
            servers.require(
                    !follows() || call.held().endsBetween(earliest, timeout.toNanos()),
                    "A call had no deadline, or another one than config.timeout().",
                    "Call withDeadlineAfter(config.timeout()) for every call, also GetServers.");
            since = call.blocks() ? call.held().begun : since;
        }
    }

    // One attempt may ask a server twice: as a seed, and as one of those that a response lists.
    private void judgePauses(List<Call> all, String server, boolean ofProduce) {
        var there = all.stream().filter(call -> call.server().equals(server));
        List<Call> calls = there.filter(call -> call.isProduce() == ofProduce).toList();
        for (int apart = ofProduce ? 1 : 2, i = apart; i < calls.size(); i++) {
            long nanos = calls.get(i).held().begun - calls.get(i - apart).held().begun;
            servers.require(
                    nanos >= SHORTEST_PAUSE_NANOS,
                    "The client tried again after %s ms, at `%s`."
                            .formatted(nanos / 1_000_000, server),
                    PAUSE);
        }
    }

    private void judgeCost(List<Call> calls, List<Call> sent, int channelsBefore) {
        boolean isCheap = knowsLeader && sent.size() == 1 && sent.getFirst().status().isOk();
        int aside = (int) calls.stream().filter(call -> call.isAside()).count();
        spareCalls = isCheap ? spareCalls - aside : servers.names.size();
        servers.require(
                !isCheap || (calls.size() == 1 + aside && spareCalls >= 0),
                "An append at the known leader made %s calls.".formatted(calls.size()),
                "Remember the leader, so that an append costs one call.");
        servers.require(
                !isCheap || aside > 0 || servers.channels().size() == channelsBefore,
                "An append at the known leader opened further channels.",
                "A channel is a connection. Keep it for the next call to that server.");
        List<String> open = servers.openChannels();
        servers.require(
                !follows() || open.stream().allMatch(to -> Collections.frequency(open, to) <= 2),
                "The client has open channels to %s.".formatted(open),
                "Keep one channel for each server, or shut down a channel that you replace.");
    }

    private void judgeFailure(Throwable failure, Duration took, String advice) {
        if (!isHurried) {
            // A client that has run out of servers fails with an exception of its own.
            boolean isOwn = follows() && failure.equals(Status.fromThrowable(failure).getCause());
            String cause = isOwn ? servers.whyNotAsked(List.of()).orElse(advice) : advice;
            throw servers.story("An append failed that should succeed.", cause, failure);
        }
        servers.require(
                failure instanceof IOException
                        && took.plusMillis(105).compareTo(patience) >= 0, // without a last pause
                "The append threw `%s` after %s ms."
                        .formatted(failure.getClass().getName(), took.toMillis()),
                PATIENCE);
    }

    /// Only for the end of a run that has passed, because a client that is stuck may not close.
    void close() {
        servers.step("the program closes the client");
        client.close();
        servers.require(
                servers.openChannels().isEmpty(),
                "Channels are still open after close, to %s.".formatted(servers.openChannels()),
                "Each call of config.connect() opens a channel. Shut all down, also those to dead"
                        + " servers and to earlier leaders.");
    }
}
