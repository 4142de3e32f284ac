package proglog.course.client;

import io.grpc.NameResolver;
import io.grpc.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import proglog.Deadline;
import proglog.course.WaitingThreads;
import proglog.course.client.Tally.Reply;
import proglog.course.client.WatchedResolver.Asked;
import proglog.course.client.WatchedResolver.Event;
import proglog.course.client.WatchedResolver.Reported;
import proglog.course.client.WatchedResolver.Settings;
import proglog.course.seeds.Draws;

/// Plays the servers for the reader's resolver, one response at a time, and holds it to the rules.
/// A resolver of stage refresh also passes stage resolver. For one thread.
final class Rounds {

    /// A timer beyond this is the one of the interval. A drawn timeout is shorter.
    static final long SLOW_MILLIS = Duration.ofMinutes(10).toMillis();

    private static final String AGAIN =
            "Begin a round in refresh, and every config.interval(), unless one is under way. Go on"
                    + " asking after a round has failed.";
    private static final String ALL =
            "Learn new addresses in every round, from every response, and forget none. Ask a newly"
                    + " listed server in the same round, and report when the round has ended.";
    private static final String MAJORITY =
            "Believe only a leader that more than half of the listed servers name. If the lists"
                    + " differ, report the most frequent one, but count the leader of every"
                    + " response.\nCount only this round. Without a response, call onError.";
    private static final String SEEDS =
            "Report the first response: a group for each server, with config.socketAddress() of its"
                    + " rpc_addr and with IS_LEADER. Reads need no leader.\nIf a seed's call fails,"
                    + " ask the next, whatever its status: after DEADLINE_EXCEEDED, too. After the"
                    + " last one, call listener.onError.";

    final Draws draws;
    private final WatchedResolver network;
    private final Settings settings;
    private final NameResolver resolver;
    private final boolean polls;
    private final boolean isShrinking; // so that a long wait would prove nothing
    private final long begun;
    private final Set<String> known;
    private final List<String> order; // the same voters have the same order on every server
    private Reply usual;
    private final List<String> failed = new ArrayList<>();
    private final List<Asked> ofTheNext = new ArrayList<>(); // round, which has begun already
    private final Map<Runnable, Integer> fired = new HashMap<>();
    private int played;
    private int due = 1; // how many rounds start, refresh and fired timers have allowed
    // This round:
    private final Set<String> asked = new HashSet<>();
    private final List<Asked> open = new ArrayList<>();
    private Tally tally = new Tally();
    private boolean hasReported;
    private boolean asksAtOnce;

    /// @param polls whether the rules are those of stage refresh
    Rounds(
            WatchedResolver network,
            Settings settings,
            boolean polls,
            ResolverChecks checks,
            Draws draws) {
        this.network = network;
        this.settings = settings;
        this.draws = draws;
        this.polls = polls;
        isShrinking = checks.hasFailed;
        known = new TreeSet<>(settings.seeds());
        order = draws.shuffled(network.names);
        usual = view();
        begun = System.nanoTime();
        resolver = network.start(settings, checks::resolver);
    }

    private Reply view() {
        List<String> some = network.some(draws, 1);
        return new Reply(order.stream().filter(some::contains).toList(), draws.oneOf(some));
    }

    // Most servers agree, and the others differ in their list, in their leader, or in both.
    private Reply reply(Reply rival) {
        Reply listing = draws.oneIn(6) ? view() : draws.oneIn(3) ? rival : usual;
        String leader = draws.oneIn(5) ? "" : (draws.oneIn(4) ? rival : usual).leader();
        return new Reply(draws.oneIn(20) ? List.of() : listing.servers(), leader);
    }

    /// Ends up to `most` calls of the round that has begun, in any order.
    ///
    /// @param meddles whether `refresh` and the timer come in the middle of it
    void play(int most, boolean meddles) {
        usual = draws.oneIn(2) ? view() : usual;
        Reply rival = view();
        int failing = draws.oneOf(List.of(20, 5, 2, 1));
        played++;
        due += meddles ? 1 : 0; // a resolver may make up for them afterwards
        asked.clear();
        tally = new Tally();
        hasReported = false;
        List<Asked> early = List.copyOf(ofTheNext);
        ofTheNext.clear();
        early.forEach(this::take);
        for (int left = most; !isOver(); ) {
            Event event = network.events.poll();
            if (event != null) {
                take(event);
            } else if (open.isEmpty()) {
                awaitEvent();
            } else if (left-- == 0) {
                return;
            } else {
                if (meddles && reports().isEmpty()) {
                    nudge();
                    takeAll();
                }
                Asked call = draws.oneOf(open);
                end(call, draws.oneIn(failing) ? Optional.empty() : Optional.of(reply(rival)));
            }
        }
        if (settings.interval().toMillis() > SLOW_MILLIS) {
            network.timers(millis -> millis < SLOW_MILLIS).forEach(network::fire);
        }
        takeAll();
    }

    private boolean isOver() {
        return hasReported && open.isEmpty() && (!polls || asked.containsAll(known));
    }

    private List<String> reports() {
        return tally.reports(known.size() - asked.size() + open.size());
    }

    // A resolver that has reported early need not look at the rest, so that has no new servers.
    private void end(Asked call, Optional<Reply> drawn) {
        Optional<Reply> reply =
                drawn.filter(one -> known.containsAll(one.servers()) || reports().isEmpty());
        open.remove(call);
        reply.ifPresentOrElse(tally::add, () -> failed.add(call.server()));
        reply.ifPresent(one -> known.addAll(one.servers()));
        respond(call, reply);
    }

    private void respond(Asked call, Optional<Reply> reply) {
        var failures = List.of(Status.UNAVAILABLE, Status.DEADLINE_EXCEEDED, Status.INTERNAL);
        Status status = reply.isPresent() ? Status.OK : draws.oneOf(failures);
        String what = reply.map(one -> one.inOrder().toString()).orElse(status.getCode().name());
        network.step("GetServers on `%s` ends with %s".formatted(call.server(), what));
        var response = reply.orElse(new Reply(List.of(), "")).of(network);
        network.act(() -> call.call().end(status, response));
    }

    private boolean hasEvent() {
        return !network.events.isEmpty();
    }

    private void takeAll() {
        while (hasEvent()) {
            take(network.events.remove());
        }
    }

    private void take(Event event) {
        switch (event) {
            case Asked call -> judge(call);
            case Reported(String text) -> judge(text);
        }
    }

    private void judge(Asked call) {
        String server = call.server();
        boolean isDecided = !reports().isEmpty();
        boolean isAgain = asked.contains(server) || (hasReported && !isDecided);
        long allowed = due + (System.nanoTime() - begun) / settings.interval().toNanos();
        network.require(
                !isAgain || (isDecided && played < allowed),
                "The resolver makes calls that were not due, first to `%s`.".formatted(server),
                polls
                        ? "Ask each server once in a round, and begin one only in start, in refresh"
                                + " and when config.interval() has passed.\nThe timer, too, begins"
                                + " none while one is under way: an old result could replace a"
                                + " newer one."
                        : "Ask each seed once, and none after a result or an error.");
        network.require(
                known.contains(server) && network.openChannels().contains(server),
                "The resolver calls `%s`, which is no server or has no open channel."
                        .formatted(server),
                "Connect to a seed or to an rpc_addr, and keep the channel while you use it.");
        network.require(
                call.hasItsDeadline(),
                "A call had no deadline, or another one than config.timeout().",
                "Call withDeadlineAfter(config.timeout()) anew for every call.");
        network.require(
                !polls
                        || (Collections.frequency(network.openChannels(), server) == 1
                                && Collections.frequency(network.channels(), server)
                                        <= 1 + Collections.frequency(failed, server)),
                "The resolver has opened another channel to `%s`.".formatted(server),
                "Keep one channel for each server.");
        (isAgain ? ofTheNext : open).add(call);
        asked.add(server);
        asksAtOnce |= open.size() > 1;
    }

    private void judge(String report) {
        network.step("the resolver reports [%s]".formatted(report));
        List<String> right = reports();
        boolean isInTurn = !polls && open.isEmpty() && settings.seeds().containsAll(asked);
        // How a resolver that asks several servers chooses among them is judged by stage refresh.
        boolean isLater = !polls && (asksAtOnce || !settings.seeds().containsAll(asked));
        if (!(isInTurn && tally.isFirst(report)) && !(isLater && tally.wasListed(report))) {
            network.require(
                    !polls || !right.isEmpty(),
                    "The resolver reports before the outcome of its round is certain.",
                    ALL);
            network.require(
                    right.contains(report),
                    polls
                            ? "The resolver should report [%s].".formatted(right.getFirst())
                            : "The resolver should report the first response, or an error if no"
                                    + " seed responds.",
                    polls ? MAJORITY : SEEDS + "\nAsk one seed at a time.");
        }
        hasReported = true;
    }

    private boolean soon(BooleanSupplier condition) {
        boolean isPrompt = !network.hasThreads && !(played == 1 && asked.isEmpty());
        Duration most = isPrompt ? Duration.ofSeconds(2) : DirectCalls.LIMIT;
        return Deadline.after(isShrinking ? Duration.ofMillis(20) : most)
                .poll(Duration.ofNanos(100_000), condition);
    }

    private void awaitEvent() {
        if (soon(this::hasEvent)) {
            return;
        }
        network.requireNoFailure();
        List<String> missing = known.stream().filter(one -> !asked.contains(one)).toList();
        String broken =
                !polls || missing.isEmpty()
                        ? "The resolver reports nothing, and has no call under way."
                        : "The resolver does not ask %s.".formatted(missing);
        String advice =
                !polls ? SEEDS : asked.isEmpty() ? AGAIN : missing.isEmpty() ? MAJORITY : ALL;
        boolean isStuck = !isShrinking && !WaitingThreads.ofTheReader().isEmpty();
        throw isStuck ? network.stall(broken, advice) : network.story(broken, advice, null);
    }

    /// Makes the next round due.
    void begin() {
        Deadline limit = Deadline.after(DirectCalls.LIMIT);
        boolean hasBegun = !ofTheNext.isEmpty();
        while (!hasBegun) {
            due++;
            network.require(
                    fired.isEmpty() || soon(() -> !slowTimers().isEmpty() || hasEvent()),
                    "The resolver's timer is not set any more.",
                    AGAIN);
            nudge();
            // The resolver's own thread may still have been busy with the end of the last round.
            hasBegun =
                    !network.hasThreads
                            || limit.hasPassed()
                            || Deadline.after(Duration.ofMillis(50))
                                    .poll(Duration.ofNanos(100_000), this::hasEvent);
        }
    }

    private List<Runnable> slowTimers() {
        return network.timers(millis -> millis >= SLOW_MILLIS);
    }

    private void nudge() {
        due += network.hasThreads ? 1 : 0; // it may arrive after the round
        if (settings.interval().toMillis() < SLOW_MILLIS) {
            network.step("the interval passes");
            var _ = Deadline.never().pause(settings.interval().multipliedBy(2));
        } else if (draws.oneIn(2) && !slowTimers().isEmpty()) {
            network.step("the interval passes");
            slowTimers().forEach(this::fire);
        } else {
            network.step("gRPC calls refresh");
            network.inContext(resolver::refresh);
        }
    }

    // A timer at a fixed rate counts from its start, and does not know that it has fired early.
    private void fire(Runnable timer) {
        long interval = settings.interval().toMillis();
        long millis = WatchedResolver.millis(timer);
        long ahead = fired.merge(timer, 1, Integer::sum) * interval;
        network.require(
                Math.min(Math.abs(millis - interval), Math.abs(millis - ahead)) < 60_000,
                "The resolver's timer is set to %s minutes.".formatted((millis + 30_000) / 60_000),
                "Begin a round every config.interval().");
        network.fire(timer);
    }

    /// Gives a server another address, after the last round that is played. The lesson leaves open
    /// whether the old one is still asked, and whether the new one is asked in the same round.
    void moveAServer() {
        String seed = settings.seeds().getFirst(); // stays, so that some server responds
        String server = draws.oneOf(order.stream().filter(one -> !one.equals(seed)).toList());
        network.moved = server;
        network.step("`%s` moves to `%s`".formatted(server, network.address(server)));
        Optional<Reply> all = Optional.of(new Reply(order, ""));
        asked.clear();
        hasReported = false;
        for (int events = 0; !hasReported || !asked.contains(server); events++) {
            network.require(
                    events < 3 * (order.size() + 2),
                    "The resolver does not ask and report `%s` at its new address."
                            .formatted(server),
                    "A server keeps its id when it moves. Go by the rpc_addr of each response.");
            if (!hasEvent()) {
                begin();
            }
            awaitEvent();
            switch (network.events.remove()) {
                case Asked call -> {
                    asked.add(call.server());
                    respond(call, all.filter(_ -> order.contains(call.server())));
                }
                case Reported(String text) -> {
                    network.step("the resolver reports [%s]".formatted(text));
                    hasReported = text.equals(all.orElseThrow().text());
                }
            }
        }
    }

    /// Calls that are under way fail, or their responses are on the way already.
    void shutDown() {
        network.step("the channel is shut down");
        network.inContext(resolver::shutdown);
        open.addAll(ofTheNext);
        for (Event event : network.events) {
            if (event instanceof Asked call) {
                open.add(call);
            }
        }
        Optional<Reply> reply = Optional.of(new Reply(network.names, "a"));
        open.forEach(call -> respond(call, reply.filter(_ -> draws.oneIn(2))));
        network.require(
                soon(() -> network.openChannels().isEmpty()),
                "A channel of the resolver is still open after shutdown.",
                "Shut down every channel that config.connect() has opened, and open none"
                        + " afterwards.");
        network.require(
                soon(() -> slowTimers().isEmpty()),
                "The resolver's timer is still set after shutdown.",
                "Cancel it, and set no new one.");
    }
}
