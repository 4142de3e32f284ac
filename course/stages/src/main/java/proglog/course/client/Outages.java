package proglog.course.client;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import java.io.IOException;
import java.nio.channels.AsynchronousCloseException;
import java.nio.channels.ClosedChannelException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;
import proglog.course.client.StubServers.Stub;
import proglog.course.client.WatchedClient.Settings;
import proglog.course.client.WatchedClient.Stage;
import proglog.course.seeds.Draws;
import proglog.course.seeds.Move;

/// A drawn run of the reader's client. Faults strike between the calls of an append, and then the
/// cluster recovers just so far that a client can find its leader.
record Outages(StubServers servers, WatchedClient client, Draws draws) {

    private static final long HOUR_MILLIS = WatchedClient.AMPLE.toMillis();
    private static final long LONG_MILLIS = 1000 * HOUR_MILLIS; // more than an int
    private static final List<String> RETRIED =
            List.of("OK", "UNAVAILABLE", "ABORTED", "DEADLINE_EXCEEDED");
    private static final String FIND =
            "After a failure that may get better, forget the leader, pause, and ask another"
                    + " server.";

    /// What happens to a server.
    record Fault(String text, Consumer<Stub> action) {

        static Fault failing(String text, Status status) {
            return new Fault(text, stub -> stub.calls = status);
        }

        void strike(StubServers servers, List<String> names) {
            String who = names.size() > 1 ? "each server" : "`" + names.getFirst() + "`";
            servers.step(who + " " + text);
            names.forEach(name -> action.accept(servers.stub(name)));
        }
    }

    static void play(Stage stage, ClientChecks checks, Draws draws) {
        try (var servers = new StubServers(draws.between(3, 5), draws.oneIn(3))) {
            boolean isHurried = draws.oneIn(3);
            Duration timeout = millis(draws, isHurried && draws.oneIn(2), 300);
            var its = new Settings(servers.some(draws, 1), timeout, millis(draws, isHurried, 600));
            var run = new Outages(servers, new WatchedClient(servers, stage, its, checks), draws);
            run.recovery().run();
            draws.steps(
                    6,
                    Move.of(2, () -> run.append(1, run.recovery())),
                    Move.of(4, () -> run.append(run.faults(), run.recovery())),
                    Move.of(2, () -> run.append(run.faults(), run::leaveOneServer)),
                    Move.of(4, () -> run.append(run.faults(), () -> {})).when(() -> isHurried),
                    Move.of(2, run::freezeAndDie).when(() -> isHurried));
            run.client.close();
        }
    }

    private static Duration millis(Draws draws, boolean isShort, long most) {
        return Duration.ofMillis(
                isShort ? draws.between(21, most) : draws.between(HOUR_MILLIS, LONG_MILLIS));
    }

    /// One or more values of any bytes, of which some may be the same.
    static List<ByteString> values(Draws draws) {
        ByteString any = ByteString.copyFrom(draws.bytes(draws.between(0, 300)));
        List<ByteString> some = List.of(any, ByteString.EMPTY, ByteString.fromHex("ffc3"));
        int count = draws.between(1, 4);
        return Stream.<ByteString>generate(() -> draws.oneOf(some)).limit(count).toList();
    }

    /// Every failure of `Produce` that is not worth a retry.
    static List<Status> rejections() {
        var codes = Stream.of(Status.Code.values()).filter(code -> !RETRIED.contains(code.name()));
        Status caused = Status.UNKNOWN.withCause(new IOException("the disk is full"));
        return Stream.concat(codes.map(Status.Code::toStatus), Stream.of(caused))
                .map(status -> status.withDescription(WatchedClient.REJECTED))
                .toList();
    }

    /// The rows of the lesson's table, and a connection that closes.
    static List<Fault> classics() {
        Status closed = Status.UNKNOWN.withCause(new ClosedChannelException());
        return List.of(
                Fault.failing("dies", Status.UNAVAILABLE),
                new Fault("is cut off, and keeps its belief", stub -> stub.isCutOff = true),
                Fault.failing("freezes", Status.DEADLINE_EXCEEDED),
                Fault.failing("closes each connection", closed));
    }

    static Fault leaderless(List<String> listed) {
        return new Fault(
                "is cut off, knows no leader, and lists " + listed,
                stub -> {
                    stub.isCutOff = true;
                    stub.leader = "";
                    stub.voters = listed;
                });
    }

    private void append(int calls, Runnable recovery) {
        servers.after(calls, recovery);
        client.append(FIND, values(draws));
    }

    /// Plans the faults of the next append, and returns for how many of its calls they last.
    private int faults() {
        AtomicInteger calls = new AtomicInteger();
        draws.steps(
                3,
                () -> {
                    var some =
                            draws.oneIn(3)
                                    ? List.of(draws.<String>oneOf(servers.names))
                                    : servers.names;
                    boolean sparesFollowers = !draws.oneIn(2);
                    Fault fault = fault();
                    Runnable strike =
                            () -> fault.strike(servers, sparesFollowers ? leader() : some);
                    servers.after(calls.getAndAdd(draws.between(0, 12)), strike);
                });
        return calls.get();
    }

    private List<String> leader() {
        var claims = servers.names.stream().filter(name -> servers.stub(name).leader.equals(name));
        return List.of(claims.min(Comparator.comparing(n -> servers.stub(n).isCutOff)).orElse("a"));
    }

    private Fault fault() {
        Status closed = Status.UNKNOWN.withCause(new AsynchronousCloseException());
        var retried = List.of(Status.UNAVAILABLE, Status.ABORTED, Status.DEADLINE_EXCEEDED, closed);
        Status status = draws.oneOf(draws.oneIn(5) ? rejections() : retried);
        String text = "fails appends with " + StubServers.text(status);
        var fails = new Fault(text, stub -> stub.appends = status);
        var electing = new Fault("knows no leader", stub -> stub.leader = "");
        var others = List.of(fails, fails, electing, leaderless(servers.some(draws, 0)));
        return draws.oneOf(draws.oneIn(2) ? others : classics());
    }

    private Runnable recovery() {
        List<String> voters = servers.some(draws, 1);
        String leader = draws.oneOf(voters);
        List<String> others = new ArrayList<>(draws.shuffled(servers.names));
        return () -> {
            servers.step("each server that is not cut off hears of an election");
            for (Stub stub : others.stream().map(servers::stub).filter(s -> !s.isCutOff).toList()) {
                stub.voters = voters;
                stub.leader = leader;
            }
            servers.heal(leader, voters, leader);
            others.sort(Comparator.comparing(name -> !servers.told.contains(name)));
            for (int i = 0; !isFindable(leader); i++) {
                servers.heal(others.get(i), voters, leader);
            }
        };
    }

    // The first call takes long, and the later ones take no time.
    private void freezeAndDie() {
        classics().get(2).strike(servers, servers.names);
        append(1, () -> classics().getFirst().strike(servers, servers.names));
    }

    // If the client has forgotten a server, then it is this one.
    private void leaveOneServer() {
        classics().getFirst().strike(servers, servers.names);
        String last = servers.told.getFirst();
        servers.heal(last, List.of(last), last);
    }

    // A client may believe the leader that most servers name, so the true one has to be that.
    private boolean isFindable(String leader) {
        List<String> reached = new ArrayList<>(servers.told);
        for (int i = 0; i < reached.size(); i++) {
            List<String> listed = servers.stub(reached.get(i)).reply().servers();
            reached.addAll(listed.stream().filter(name -> !reached.contains(name)).toList());
        }
        return namedBy(reached).filter(leader::equals).count()
                > namedBy(servers.names).filter(named -> !named.equals(leader)).count();
    }

    private Stream<String> namedBy(List<String> names) {
        return names.stream().flatMap(name -> servers.stub(name).reply().named());
    }
}
