package proglog.course.node;

import io.grpc.ChannelCredentials;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.TlsChannelCredentials;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.metrics.SdkMeterProvider;
import io.opentelemetry.sdk.testing.exporter.InMemoryMetricReader;
import io.opentelemetry.sdk.testing.exporter.InMemorySpanExporter;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import proglog.course.Engines;
import proglog.course.NodeConfig;
import proglog.course.RunningNode;
import proglog.v1.LogGrpc;

/// Stage secure-node: a node with TLS, an ACL and telemetry, which passes the checks of stages node
/// and failover, too.
@TestMethodOrder(MethodOrderer.OrderAnnotation.class) // its own checks before the inherited ones
public abstract class SecureChecks extends DrainChecks {

    private final InMemoryMetricReader metrics = InMemoryMetricReader.create();
    private final InMemorySpanExporter spans = InMemorySpanExporter.create();
    private final OpenTelemetrySdk telemetry =
            OpenTelemetrySdk.builder()
                    .setMeterProvider(
                            SdkMeterProvider.builder().registerMetricReader(metrics).build())
                    .setTracerProvider(
                            SdkTracerProvider.builder()
                                    .addSpanProcessor(SimpleSpanProcessor.create(spans))
                                    .build())
                    .build();
    private Path certs = Path.of("");
    private String acl = "root produce consume";
    private @Nullable InetSocketAddress elsewhere; // where nodes listen, if not at their addresses

    /// Starts the reader's node.
    protected abstract ProbedNode start(NodeConfig config, PodConfig pod) throws IOException;

    @Override
    protected final RunningNode start(NodeConfig config) throws IOException {
        InetSocketAddress listen = elsewhere == null ? config.rpcSocket() : elsewhere;
        return start(config, new PodConfig(listen, certs, acl, telemetry));
    }

    @BeforeEach
    final void makeCertificates(@TempDir Path folder) throws IOException {
        certs = Engines.certificates(folder);
        credentials = client(certs, "root");
    }

    static ChannelCredentials client(Path certs, String name) throws IOException {
        return TlsChannelCredentials.newBuilder()
                .keyManager(
                        certs.resolve(name + ".pem").toFile(),
                        certs.resolve(name + "-key.pem").toFile())
                .trustManager(certs.resolve("ca.pem").toFile())
                .build();
    }

    private void requireAppend(
            WatchedNode node, String who, ChannelCredentials client, Status.Code expected) {
        cluster.step(who + " appends a record");
        ManagedChannel channel = Grpc.newChannelBuilder(node.self().rpcAddress(), client).build();
        Status.Code found = Status.Code.OK;
        try {
            var _ =
                    LogGrpc.newBlockingStub(channel)
                            .withDeadlineAfter(WatchedNode.LIMIT)
                            .produce(WatchedNode.request(1, "one"));
        } catch (StatusRuntimeException failure) {
            found = failure.getStatus().getCode();
        } finally {
            channel.shutdownNow();
        }
        cluster.require(
                found == expected,
                "The append should end with %s, but ends with %s.".formatted(expected, found),
                "Serve with Tls.forServer(pod.certs()), and intercept with"
                        + " AccessList.parse(pod.acl()).");
    }

    @Test
    @Order(-5)
    void admitsOnlyTheClientsOfItsList(@TempDir Path folder) throws IOException {
        acl = "root consume\nnobody produce";
        WatchedNode a = leader(folder);
        cluster.step("the ACL lets nobody produce, and root only consume");

        requireAppend(
                a,
                "a client without TLS",
                InsecureChannelCredentials.create(),
                Status.Code.UNAVAILABLE);
        requireAppend(a, "root", client(certs, "root"), Status.Code.PERMISSION_DENIED);
        requireAppend(a, "nobody", client(certs, "nobody"), Status.Code.OK);
    }

    @Test
    @Order(-5)
    void listensWhereItIsTold(@TempDir Path folder) throws IOException {
        WatchedNode a = next(folder);
        InetSocketAddress listen = next(folder).rpcSocket();
        elsewhere = listen;

        a.start();

        cluster.require(
                !Layout.isFree(listen),
                "The node does not listen at pod.listen().",
                "The name in rpcAddress is for clients to look up. Bind pod.listen().");
        cluster.require(
                ((ProbedNode) a.node()).raft() == a.raft(),
                "raft() is not the node's Raft.",
                "Return what the engine has started.");
    }

    @Test
    @Order(-5)
    void aWrongAclLeavesNothingOpen(@TempDir Path folder) throws IOException {
        String advice = "Make the builder before you open the log, and let its failure out.";
        acl = "root prodcue";
        WatchedNode a = next(folder);

        try {
            a.start();
            throw cluster.story(
                    "The node has started with the ACL '%s'.".formatted(acl),
                    "Intercept with AccessList.parse(pod.acl()). " + advice,
                    null);
        } catch (IOException | IllegalArgumentException failure) {
            cluster.step("the start throws " + failure);
        }

        cluster.require(
                !a.runsRaft() && !a.hasOpenFiles(),
                "Raft or the log is open after the failed start.",
                advice);
    }

    @Test
    @Order(-4)
    void measuresItsLogAndTracesAllCalls(@TempDir Path folder) throws IOException {
        String advice = "Give one ObservedLog to both the LogMachine and the ReplicatedLog.";
        WatchedNode a = leader(folder);

        requireAppend(a, "nobody", client(certs, "nobody"), Status.Code.PERMISSION_DENIED);
        a.produce(1, "one", advice);
        a.consume(0, advice);

        String counted =
                metrics.collectAllMetrics().stream()
                        .filter(metric -> metric.getName().equals("mylog.records"))
                        .flatMap(metric -> metric.getData().getPoints().stream())
                        .map(point -> point.getAttributes())
                        .toList()
                        .toString();
        cluster.require(
                counted.contains("append") && counted.contains("read"),
                "mylog.records should count append and read, but counts " + counted,
                advice);
        cluster.require(
                soon(() ->
                        spans.getFinishedSpanItems().stream()
                                        .filter(span -> span.getKind() == SpanKind.SERVER)
                                        .count()
                                == 3),
                "Three calls have ended, and not each of them has a span.",
                "Add the interceptor of GrpcTelemetry last, so that it sees denied calls, too.");
    }

    @Test
    @Order(0)
    void isWiredAsInStage10a(@TempDir Path folder) throws Exception {
        List<Wired> checks =
                List.of(
                        WiringChecks::onlyTheFounderBeginsACluster,
                        WiringChecks::anyNodeMayBeTheFounder,
                        WiringChecks::servesTheLogOfTheCluster,
                        WiringChecks::listensOnlyAtItsAddress,
                        WiringChecks::closingStopsAllParts,
                        WiringChecks::closesRaftBeforeTheLog,
                        WiringChecks::keepsItsFilesInItsFolder,
                        WiringChecks::aFailedStartLeavesNothingOpen,
                        WiringChecks::closesTheServerFirstAndTheLogLast,
                        WiringChecks::aRaftThatCannotStartLeavesNoLogOpen,
                        WiringChecks::tellsWhenRaftHasStopped);
        for (int i = 0; i < checks.size(); i++) {
            WiringChecks wiring =
                    new WiringChecks() {
                        @Override
                        protected RunningNode start(NodeConfig config) throws IOException {
                            return SecureChecks.this.start(config);
                        }
                    };
            wiring.credentials = credentials;
            try {
                checks.get(i).check(wiring, folder.resolve("check-" + i));
            } finally {
                wiring.stopTheNodes();
            }
        }
    }

    private interface Wired {
        void check(WiringChecks checks, Path folder) throws Exception;
    }
}
