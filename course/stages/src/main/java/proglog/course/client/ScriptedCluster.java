package proglog.course.client;

import io.grpc.ClientInterceptor;
import io.grpc.Context;
import io.grpc.Deadline;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessSocketAddress;
import java.io.IOException;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import proglog.Bytes;
import proglog.consensus.ClusterNode;
import proglog.course.ClientConfig;
import proglog.course.ListLog;
import proglog.course.Steps;
import proglog.course.Story;
import proglog.course.client.ScriptedServer.State;

/// The servers `a`, `b` and `c` in this process, on a Raft that does what a script says. It keeps
/// the steps for a [Story]. For many threads.
final class ScriptedCluster extends Steps implements AutoCloseable {

    static final List<ClusterNode> NODES =
            Stream.of("a", "b", "c")
                    .map(name -> new ClusterNode(name, name + ":8402", address(name)))
                    .toList();

    private final String prefix = UUID.randomUUID() + "/"; // in-process names are global
    private final Wiring wiring;
    private final PauseClock clock = new PauseClock();
    private final Map<String, ScriptedServer> servers = new LinkedHashMap<>();
    private final Map<String, Server> listening = new LinkedHashMap<>();
    private final List<ManagedChannel> channels = new ArrayList<>();
    private final List<Bytes> commands = new ArrayList<>();
    private final List<Call> calls = new ArrayList<>();
    private final Map<Integer, Runnable> afterCalls = new LinkedHashMap<>();
    private final Set<List<Long>> sent = new HashSet<>(); // producers and sequences
    private long term = ListLog.FAR;
    private @Nullable RuntimeException thrown; // the first, by the reader's server

    /// @param name `Produce a`
    /// @param nanos when it arrived
    /// @param pauseNanos the same by the [PauseClock]
    /// @param timeoutMinutes what was left of its deadline; -1 if it had none
    record Call(String name, long nanos, long pauseNanos, long timeoutMinutes) {}

    private ScriptedCluster(Wiring wiring) {
        this.wiring = wiring;
    }

    /// Starts the servers. They have no leader yet.
    static ScriptedCluster start(Wiring wiring) throws IOException {
        ScriptedCluster cluster = new ScriptedCluster(wiring);
        for (ClusterNode node : NODES) {
            ScriptedServer server = new ScriptedServer(cluster, node);
            server.boot(wiring);
            cluster.servers.put(node.name(), server);
        }
        for (ClusterNode node : NODES) {
            cluster.listen(node.name());
        }
        return cluster;
    }

    void listen(String name) throws IOException {
        listening.put(name, server(name).listen(prefix + address(name)));
    }

    /// Kills a server and ends its connections, until it restarts and listens again.
    void unplug(String name) {
        kill(name);
        Optional.ofNullable(listening.remove(name)).ifPresent(Server::shutdownNow);
    }

    SocketAddress socketAddress(String address) {
        return new InProcessSocketAddress(prefix + address);
    }

    /// The server's name in a socket address, or in a text that has one.
    String name(Object address) {
        return address.toString().replaceFirst(".*" + prefix + "([^:]*).*", "$1");
    }

    static String address(String name) {
        return name + ":8400";
    }

    ScriptedServer server(String name) {
        return Optional.ofNullable(servers.get(name)).orElseThrow();
    }

    /// For a client that knows the servers `seeds`.
    ClientConfig config(Duration timeout, Duration patience, String... seeds) {
        List<String> addresses = Arrays.stream(seeds).map(ScriptedCluster::address).toList();
        step("the client starts with " + addresses);
        return new ClientConfig(addresses, this::connect, timeout, patience);
    }

    /// For a resolver that knows the servers `seeds`.
    ResolverConfig resolverConfig(Duration interval, String... seeds) {
        ClientConfig client = config(WatchedClient.AMPLE, WatchedClient.AMPLE, seeds);
        return new ResolverConfig(
                client.seeds(),
                address -> connect(address, new RootContext()),
                this::socketAddress,
                client.timeout(),
                interval);
    }

    synchronized ManagedChannel connect(String address, ClientInterceptor... interceptors) {
        if (NODES.stream().noneMatch(node -> node.rpcAddress().equals(address))) {
            step("a client connects to '%s', where no server listens".formatted(address));
        }
        var builder = InProcessChannelBuilder.forName(prefix + address).directExecutor();
        builder.intercept(new StoppedServer(), clock).intercept(interceptors);
        channels.add(builder.propagateCauseWithStatus(true).build());
        return channels.getLast();
    }

    synchronized long openChannels() {
        return channels.stream().filter(channel -> !channel.isShutdown()).count();
    }

    synchronized int channels() {
        return channels.size();
    }

    synchronized void elect(String name) {
        step("`" + name + "` becomes the leader");
        server(name).raft().catchUp();
        announce(NODES.stream().filter(node -> node.name().equals(name)).findAny());
    }

    synchronized void beginElection() {
        step("an election begins, and no server knows a leader");
        announce(Optional.empty());
    }

    /// Every server lists just `names` from now on.
    void changeVoters(String... names) {
        List<String> voters = List.of(names);
        step("the voters are now " + voters);
        List<ClusterNode> nodes =
                NODES.stream().filter(node -> voters.contains(node.name())).toList();
        servers.values().forEach(server -> server.raft().list(nodes));
    }

    private void announce(Optional<ClusterNode> leader) {
        term++;
        servers.values().stream()
                .filter(server -> !server.isCutOff())
                .forEach(server -> server.learn(term, leader));
    }

    /// Makes the empty logs long ones, and returns their end.
    long lengthen() {
        servers.values().forEach(ScriptedServer::lengthen);
        step("the logs end at offset " + ListLog.FAR);
        return ListLog.FAR;
    }

    void kill(String name) {
        server(name).become(State.DEAD, "dies");
    }

    /// Starts a server again on its log: from `snapshot` if there is one, then command by command.
    synchronized void restart(String name, Optional<ScriptedRaft.Snapshot> snapshot)
            throws IOException {
        step("`" + name + "`" + (snapshot.isPresent() ? " restarts from a snapshot" : " restarts"));
        server(name).boot(wiring);
        if (snapshot.isPresent()) {
            server(name).raft().restore(snapshot.get());
        }
        server(name).raft().catchUp();
    }

    /// Applies `command` on every server that is well, and returns its result on `leader`.
    synchronized long commit(Bytes command, ScriptedRaft leader) {
        commands.add(command);
        long result = leader.catchUp();
        servers.values().stream()
                .filter(server -> server.state() == State.WELL)
                .forEach(server -> server.raft().catchUp());
        return result;
    }

    /// The committed commands after the first `skipped`.
    synchronized List<Bytes> commands(int skipped) {
        return List.copyOf(commands.subList(skipped, commands.size()));
    }

    /// Runs `event` when `more` further calls have arrived, so that no script needs a clock.
    synchronized void afterCalls(int more, Runnable event) {
        afterCalls.put(calls.size() + more, event);
    }

    synchronized void called(String method, String server) {
        afterCalls.getOrDefault(calls.size(), () -> {}).run();
        Deadline deadline = Context.current().getDeadline();
        long minutes = deadline == null ? -1 : deadline.timeRemaining(TimeUnit.MINUTES);
        calls.add(new Call(method + " " + server, System.nanoTime(), clock.nanos(), minutes));
    }

    /// How many calls so far begin with `call`: `Produce`, or `Produce a`.
    long calls(String call) {
        return made(call).size();
    }

    synchronized List<Call> made(String call) {
        return calls.stream().filter(made -> made.name().startsWith(call)).toList();
    }

    /// Fails unless each such call had a deadline of an hour, the timeout of its check.
    void requireDeadlines(String call) {
        require(
                made(call).stream().allMatch(made -> Math.abs(made.timeoutMinutes() - 58) <= 2),
                "A call had no deadline, or another one than config.timeout().",
                "Call withDeadlineAfter(config.timeout()) for every call, also GetServers.");
    }

    /// Notes that a check sends this append, and returns whether it has done so before.
    synchronized boolean repeats(long producer, long sequence) {
        return producer != 0 && !sent.add(List.of(producer, sequence));
    }

    /// Fails if `call` makes the Raft of the server `name` turn to a majority more than `most`
    /// times.
    <T> T withinRounds(String name, int most, String advice, Supplier<T> call) {
        int before = server(name).raft().rounds();
        T result = call.get();
        int rounds = server(name).raft().rounds() - before;
        require(
                rounds <= most,
                "Barriers and proposals for that call: %s. The budget is %s."
                        .formatted(rounds, most),
                advice);
        return result;
    }

    synchronized void thrown(RuntimeException failure) {
        thrown = thrown == null ? failure : thrown;
    }

    /// The cause is what a server has thrown, or else `cause`.
    @Override
    public synchronized Story story(String broken, String advice, @Nullable Throwable cause) {
        return super.story(broken, advice, thrown == null ? cause : thrown);
    }

    /// Fails unless the log of the server `name` is `expected`.
    void requireLog(String name, List<String> expected, String advice) {
        List<String> found = server(name).records();
        require(
                found.equals(expected),
                "The log of `%s` should be %s, but it is %s.".formatted(name, expected, found),
                advice);
    }

    @Override
    public void close() {
        List<ManagedChannel> opened;
        synchronized (this) {
            opened = List.copyOf(channels);
        }
        opened.forEach(ManagedChannel::shutdownNow);
        listening.values().forEach(Server::shutdownNow);
    }
}
