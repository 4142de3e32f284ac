package proglog.course;

import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import proglog.FreePorts;
import proglog.HostPort;
import proglog.consensus.ClusterNode;
import proglog.consensus.Consensus;
import proglog.consensus.ConsensusConfig;
import proglog.consensus.Engine;
import proglog.consensus.EngineKind;
import proglog.consensus.PeerNetwork;
import proglog.consensus.StateMachine;
import proglog.consensus.atomix.AtomixConsensus;
import proglog.consensus.course.CourseConsensus;
import proglog.consensus.jraft.JRaftConsensus;
import proglog.raft.RaftDriver;
import proglog.raft.RaftServer;
import proglog.security.MutualTls;
import proglog.security.TlsFiles;
import proglog.security.cli.CertsCommand;

/// Starts Raft below a state machine, with its files and its connections to the other nodes.
///
/// ```java
/// List<ClusterNode> nodes = Engines.localNodes("a", "b", "c");
/// var config = ConsensusConfig.of(nodes.getFirst(), Path.of("a/raft")).withFounders(nodes);
/// Path certs = Engines.certificates(Path.of("certs"));
/// Consensus<Long> raft = Engines.start(EngineKind.COURSE, config, certs, machine);
/// ```
public final class Engines {

    private static final String CLUSTER_ID = "mylog";
    private static final String PEER = "peer";

    private Engines() {}

    /// Starts a node that listens for the others at the Raft address of `config.self()`. Closing
    /// the result stops the node.
    ///
    /// @param kind `COURSE` runs the reader's Raft; `JRAFT` runs SOFAJRaft. A node's directory
    ///   belongs to the engine that made it
    /// @param certs a folder of `./proglog certs` or [#certificates], the same for all nodes
    public static <R> Consensus<R> start(
            EngineKind kind, ConsensusConfig config, Path certs, StateMachine<R> machine)
            throws IOException {
        return start(kind, config, certs, machine, _ -> {});
    }

    /// The same, and `prepare` gets the node's network before the engine does.
    public static <R> Consensus<R> start(
            EngineKind kind,
            ConsensusConfig config,
            Path certs,
            StateMachine<R> machine,
            Consumer<PeerNetwork> prepare)
            throws IOException {
        return open(
                network -> {
                    prepare.accept(network);
                    return engine(kind, config, network, machine);
                },
                address(config),
                certs,
                machine);
    }

    /// The same for a node whose Raft address is a DNS name, and which listens at `listen`.
    public static <R> Consensus<R> start(
            EngineKind kind,
            ConsensusConfig config,
            Path certs,
            StateMachine<R> machine,
            InetSocketAddress listen)
            throws IOException {
        // A call for the node that had this IP address before gets no answer. That makes its caller
        // give up the connection and look the name up again, which a refusal would not.
        var onlyOwnCalls =
                new ServerInterceptor() {
                    @Override
                    public <Q, A> ServerCall.Listener<Q> interceptCall(
                            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
                        return config.self().raftAddress().equals(call.getAuthority())
                                ? next.startCall(call, headers)
                                : new ServerCall.Listener<>() {};
                    }
                };
        return open(
                network -> {
                    network.intercept(onlyOwnCalls);
                    return engine(kind, config, network, machine);
                },
                listen,
                certs,
                machine);
    }

    /// The same on a Raft from an empty class.
    public static <R> Consensus<R> start(
            RaftServer.Factory raft, ConsensusConfig config, Path certs, StateMachine<R> machine)
            throws IOException {
        var core = RaftDriver.of(raft);
        Function<PeerNetwork, Engine> engine = peers -> CourseConsensus.engine(config, peers, core);
        return open(engine, address(config), certs, machine);
    }

    private static InetSocketAddress address(ConsensusConfig config) {
        HostPort address = HostPort.parse(config.self().raftAddress());
        return new InetSocketAddress(address.host(), address.port());
    }

    private static <R> Consensus<R> open(
            Function<PeerNetwork, Engine> engine,
            InetSocketAddress listen,
            Path certs,
            StateMachine<R> machine)
            throws IOException {
        PeerNetwork network = network(certs);
        AutoCloseable opened = network;
        try {
            var node = new NetworkedConsensus<>(engine.apply(network).start(machine), network);
            opened = node;
            network.start(listen);
            return node;
        } catch (IOException | RuntimeException failure) {
            closeAfter(failure, opened);
            throw failure;
        }
    }

    private static PeerNetwork network(Path certs) throws IOException {
        try (MutualTls tls = MutualTls.open(TlsFiles.in(certs, PEER))) {
            return PeerNetwork.open(tls, CLUSTER_ID);
        }
    }

    private static Engine engine(
            EngineKind kind, ConsensusConfig config, PeerNetwork network, StateMachine<?> machine) {
        return switch (kind) {
            case COURSE -> CourseConsensus.engine(config, network, ReadersRaft.beside(machine));
            case JRAFT -> JRaftConsensus.engine(config, network);
            case ATOMIX -> AtomixConsensus.engine(config, network);
        };
    }

    private static void closeAfter(Exception failure, AutoCloseable opened) {
        try {
            opened.close();
        } catch (Exception also) {
            failure.addSuppressed(also);
        }
    }

    /// Makes the files of `./proglog certs` in `folder`, unless it has them. Returns `folder`.
    ///
    /// @param hosts the DNS names of the nodes, besides `localhost`
    public static Path certificates(Path folder, String... hosts) throws IOException {
        if (!Files.exists(folder.resolve(PEER + ".pem"))) {
            StringWriter said = new StringWriter();
            PrintWriter out = new PrintWriter(said, true);
            var command = CertsCommand.commandLine().setOut(out).setErr(out);
            var names = Stream.of(hosts).map(host -> "--host=" + host);
            var words = Stream.concat(Stream.of("--dir=" + folder), names);
            if (command.execute(words.toArray(String[]::new)) != 0) {
                throw new IOException(said.toString().strip());
            }
        }
        return folder;
    }

    /// Nodes with these names, whose addresses are ports of 127.0.0.1 that are free now.
    public static List<ClusterNode> localNodes(String... names) {
        return Arrays.stream(names)
                .map(name -> new ClusterNode(name, freeAddress(), freeAddress()))
                .toList();
    }

    private static String freeAddress() {
        return "127.0.0.1:" + FreePorts.any();
    }
}
