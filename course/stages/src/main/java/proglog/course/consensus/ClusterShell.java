package proglog.course.consensus;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import io.grpc.BindableService;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.BufferedReader;
import java.io.Console;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.LongStream;
import proglog.Deadline;
import proglog.LogUnavailableException;
import proglog.consensus.Consensus;
import proglog.course.Engines;
import proglog.course.Log;
import proglog.course.layers.Layers;
import proglog.v1.ConsumeRequest;
import proglog.v1.LogGrpc;
import proglog.v1.ProduceRequest;

/// `./learn run 8 cluster`: a process for each [ServingNode], and a prompt at which the reader is
/// their client and their operator. For one thread, and the hook that ends the processes.
public final class ClusterShell {

    /// A command that a later chapter adds, or puts in the place of one of the same name.
    ///
    /// @param help its line in the help
    /// @param action gets the words after the name, and returns what to print
    public record Command(String help, Function<List<String>, String> action) {}

    private static final String HELP =
            """
            append VALUE...   appends through the leader
            send NODE VALUE   appends at that node, as a client with only its address would
            read [TIMES]      reads the leader's last records, after a barrier
            status            shows each node
            kill NODE         as kill -9 does; NODE is a name from a to e, or leader
            start [NODE]      starts that node again, or all that are down
            add NODE          starts a node, and makes it a voter
            remove NODE       removes a node from the voters
            quit              ends the nodes, and deletes their files\
            """;
    private static final Duration PATIENCE = Duration.ofSeconds(20);
    private static final Duration POLL = Duration.ofMillis(100);
    private static final int SHOWN = 10; // records

    private final String main;
    private final Map<String, Command> commands;
    private final Path folder;
    private final Map<String, NodeProcess> nodes = new ConcurrentSkipListMap<>();

    private ClusterShell(String main, Map<String, Command> commands, Path folder) {
        this.main = main;
        this.commands = commands;
        this.folder = folder;
    }

    /// Starts a new cluster, and obeys standard input until it ends.
    ///
    /// @param main the class of the nodes' processes, which gets the arguments `node NAME FOLDER`
    public static void run(String main, Map<String, Command> commands) throws IOException {
        var shell = new ClusterShell(main, commands, Files.createTempDirectory("mylog"));
        Runtime.getRuntime().addShutdownHook(new Thread(shell::end));
        Engines.certificates(shell.folder.resolve("certs"));
        try {
            shell.start(ServingNode.FOUNDERS);
        } catch (LogUnavailableException e) {
            System.err.println(
                    e.getMessage()
                            + ". Is stage replicated-log green? Does another server have the ports?"
                            + " PROGLOG_PORT moves them.");
            System.exit(1);
        }
        IO.println("Type help for the commands.");
        var in = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        for (String line = prompt(in); !line.equals("quit"); line = prompt(in)) {
            try {
                shell.obey(List.of(line.split("\\s+", -1)));
            } catch (LogUnavailableException
                    | StatusRuntimeException
                    | IllegalArgumentException e) {
                IO.println("failed: " + e.getMessage());
            }
        }
    }

    /// Makes this process the node `name` of the cluster in `folder`.
    public static void serve(
            Demo parts,
            BiFunction<Consensus<Long>, Log, BindableService> service,
            String name,
            Path folder) {
        ServingNode.run(parts, service, name, folder);
    }

    /// Where the node `name` serves clients.
    public static String addressOf(String name) {
        return ServingNode.addresses(name).rpcAddress();
    }

    private static String prompt(BufferedReader in) throws IOException {
        IO.print("mylog> ");
        String line = Optional.ofNullable(in.readLine()).orElse("quit").strip();
        if (Optional.ofNullable(System.console()).filter(Console::isTerminal).isEmpty()) {
            IO.println(line); // no terminal has shown it
        }
        return line;
    }

    private void obey(List<String> words) throws IOException {
        List<String> rest = words.subList(1, words.size());
        Command added = commands.get(words.getFirst());
        if (added != null) {
            IO.println(added.action().apply(rest));
            return;
        }
        switch (words.getFirst()) {
            case "" -> {}
            case "append" -> IO.println(atLeader(leader -> append(leader, rest)));
            case "send" -> send(rest);
            case "read" -> read(rest.isEmpty() ? "1" : String.join(" ", rest));
            case "status" -> nodes.values().forEach(ClusterShell::show);
            case "kill" -> kill(name(rest));
            case "start" ->
                    start(rest.isEmpty() ? List.copyOf(nodes.keySet()) : List.of(name(rest)));
            case "add" -> add(name(rest));
            case "remove" -> remove(name(rest));
            default -> help();
        }
    }

    private void help() {
        commands.values().stream().map(Command::help).sorted().forEach(IO::println);
        HELP.lines()
                .filter(line -> !commands.containsKey(line.split(" ", 2)[0]))
                .forEach(IO::println);
    }

    private void send(List<String> words) {
        NodeProcess node = words.size() < 2 ? null : nodes.get(name(words.subList(0, 1)));
        if (node == null) {
            throw new IllegalArgumentException("send takes a node of the cluster, and a value");
        }
        IO.println(append(node, words.subList(1, words.size())));
    }

    private String name(List<String> words) {
        String word = String.join(" ", words);
        if (word.equals("leader")) {
            return atLeader(NodeProcess::name);
        }
        if (!ServingNode.NAMES.contains(word)) {
            throw new IllegalArgumentException(
                    "name one of %s, or leader".formatted(ServingNode.NAMES));
        }
        return word;
    }

    private Optional<NodeProcess> running(String name) {
        return Optional.ofNullable(nodes.get(name)).filter(NodeProcess::isUp);
    }

    private void start(List<String> names) throws IOException {
        List<NodeProcess> started = new ArrayList<>();
        for (String name : names) {
            if (running(name).isEmpty()) {
                started.add(NodeProcess.start(main, name, folder));
                nodes.put(name, started.getLast());
            }
        }
        Optional<LogUnavailableException> failure = Optional.empty();
        for (NodeProcess node : started) {
            try {
                String layers = node.response();
                IO.println(
                        "`%s` is process %s, and serves gRPC on %s%s"
                                .formatted(
                                        node.name(),
                                        node.pid(),
                                        address(node),
                                        layers.isEmpty() ? "" : "; " + layers));
            } catch (LogUnavailableException e) {
                failure = Optional.of(e); // the first lines of the others still have to be read
            }
        }
        if (failure.isPresent()) {
            throw failure.get();
        }
    }

    private static String address(NodeProcess node) {
        return ServingNode.addresses(node.name()).rpcAddress();
    }

    private static void show(NodeProcess node) {
        IO.println("`%s`  %s".formatted(node.name(), node.isUp() ? node.ask("status") : "down"));
    }

    private void kill(String name) {
        running(name)
                .orElseThrow(() -> new IllegalArgumentException("`%s` is down".formatted(name)))
                .kill();
        IO.println("`%s` is killed".formatted(name));
    }

    private void add(String name) throws IOException {
        start(List.of(name));
        var _ = atLeader(leader -> leader.ask("add " + name));
        IO.println("the entry that adds `%s` is committed".formatted(name));
    }

    private void remove(String name) {
        if (name.equals(atLeader(NodeProcess::name))) {
            throw new IllegalArgumentException("a leader does not remove itself: kill it first");
        }
        var _ = atLeader(leader -> leader.ask("remove " + name));
        IO.println("the entry that removes `%s` is committed".formatted(name));
    }

    private static String append(NodeProcess leader, List<String> values) {
        var request =
                ProduceRequest.newBuilder()
                        .addAllValues(values.stream().map(ByteString::copyFromUtf8).toList())
                        .build();
        long offset = call(leader, stub -> stub.produce(request).getOffset());
        return "`%s` appends %s at offset %s".formatted(leader.name(), values, offset);
    }

    private void read(String times) {
        if (!times.matches("[1-9]\\d{0,5}")) {
            throw new IllegalArgumentException("read takes a number from 1 to 999999");
        }
        for (int left = Integer.parseInt(times); left > 1; left--) {
            var _ = atLeader(leader -> leader.ask("barrier"));
        }
        IO.println(atLeader(ClusterShell::lastRecords));
    }

    private static String lastRecords(NodeProcess leader) {
        long end = Long.parseLong(leader.ask("barrier"));
        List<String> values =
                call(
                        leader,
                        stub ->
                                LongStream.range(Math.max(0, end - SHOWN), end)
                                        .mapToObj(offset ->
                                                ConsumeRequest.newBuilder()
                                                        .setOffset(offset)
                                                        .build())
                                        .map(request ->
                                                stub.consume(request)
                                                        .getRecord()
                                                        .getValue()
                                                        .toStringUtf8())
                                        .toList());
        return "`%s` reads %s".formatted(leader.name(), values);
    }

    private static <T> T call(NodeProcess node, Function<LogGrpc.LogBlockingStub, T> call) {
        ManagedChannel channel = Layers.connect(address(node));
        try {
            return call.apply(
                    LogGrpc.newBlockingStub(channel)
                            .withDeadlineAfter(PATIENCE.toSeconds(), TimeUnit.SECONDS));
        } catch (StatusRuntimeException e) {
            // From a node that still runs, this status says that nothing has happened.
            if (e.getStatus().getCode() == Status.Code.UNAVAILABLE && node.isUp()) {
                throw new LogUnavailableException(String.valueOf(e.getMessage()), e);
            }
            throw e;
        } finally {
            channel.shutdownNow();
        }
    }

    // An election may come at any time, so this tries again while the log is unavailable.
    private String atLeader(Function<NodeProcess, String> request) {
        Deadline deadline = Deadline.after(PATIENCE);
        while (true) {
            try {
                return request.apply(leader());
            } catch (LogUnavailableException e) {
                if (nodes.values().stream().noneMatch(NodeProcess::isUp) || !deadline.pause(POLL)) {
                    throw e;
                }
            }
        }
    }

    private NodeProcess leader() {
        return nodes.values().stream()
                .filter(NodeProcess::isUp)
                .map(node -> Map.entry(node, Long.parseLong(node.ask("led-term"))))
                .filter(led -> led.getValue() > 0)
                .max(Map.Entry.comparingByValue())
                .orElseThrow(() -> new LogUnavailableException("no node leads"))
                .getKey();
    }

    private void end() {
        nodes.values().forEach(NodeProcess::kill);
        Demo.delete(folder);
    }
}
