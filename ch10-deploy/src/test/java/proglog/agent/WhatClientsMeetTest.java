package proglog.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.message.DescribeAclsResponseData;
import org.apache.kafka.common.requests.DescribeAclsRequest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Background;
import proglog.LoggedLines;
import proglog.loadbalance.Proglog;
import proglog.logs.v1.ListLogsRequest;
import proglog.logs.v1.LogsGrpc;
import proglog.logs.v1.NodeNote;

/// Whole nodes check their addresses and certificates. `AddressFaultsTest` and
/// `CertificateWatchTest` have the rules.
final class WhatClientsMeetTest {

    private static final String CHECK = "proglog.topics.ReachCheck";

    @Test
    @Tag("seconds")
    void aClientWithOnlyATrustStoreConnectsEvenAfterAFaultyRenewal(@TempDir Path folder)
            throws Exception {
        try (TestAgents agents = TestAgents.in(folder);
                LoggedLines logged = LoggedLines.of("proglog.security.ReloadedFiles")) {
            TestKafka kafka = new TestKafka(agents, List.of("a"));
            agents.settings("a").put(Setting.KAFKA_SSL_CLIENT_AUTH, "none");
            agents.start("a");

            new OtherCertificates(agents.certificates()).renewServerForAnotherHost();

            awaitLine(
                    logged,
                    "stay in force: the server certificate is not for the advertised host"
                            + " 127.0.0.1");
            Map<String, Object> oneWay = kafka.settings("root");
            oneWay.keySet().removeIf(name -> name.startsWith("ssl.keystore"));
            try (Admin client = Admin.create(oneWay)) {
                assertThat(client.describeCluster().nodes().get()).hasSize(1);
            }
            try (RawKafka unasked = kafka.raw("a", Optional.of("root"))) {
                var all = new DescribeAclsRequest.Builder(AclBindingFilter.ANY).build().data();
                assertThat(((DescribeAclsResponseData) unasked.call(all, 3).data()).errorMessage())
                        .contains("acl add ANONYMOUS");
            }
        }
    }

    @Test
    @Tag("cluster")
    @Tag("long")
    void eachConsoleAddsUpTheRejectionsOfAllNodes(@TempDir Path folder) throws Exception {
        try (TestAgents agents = TestAgents.in(folder)) {
            TestKafka kafka = new TestKafka(agents, List.of("a", "b", "c"));
            agents.startThree();
            for (String node : List.of("a", "b")) {
                try (RawKafka raw = kafka.raw(node, Optional.of("nobody"))) {
                    raw.produce("orders", RawKafka.batch(1, 0, 1));
                    assertThat(raw.produced()).isEqualTo("TOPIC_AUTHORIZATION_FAILED");
                }
            }

            Background.until(() ->
                    agents.admin("c", "/console/clients?topic=orders")
                            .body()
                            .contains("\"error\":\"TOPIC_AUTHORIZATION_FAILED\",\"count\":2"));
        }
    }

    @Test
    @Tag("cluster")
    @Tag("slow")
    void nodesWithOneAddressWarnUntilOneOfThemStops(@TempDir Path folder) throws Exception {
        try (TestAgents agents = TestAgents.in(folder);
                LoggedLines logged = LoggedLines.of(CHECK)) {
            String shared = "127.0.0.1:" + new TestKafka(agents, List.of("a", "b", "c")).port("a");
            agents.settings("c").put(Setting.ADVERTISE_KAFKA_ADDR, shared);
            agents.startThree();

            try (Proglog root = agents.connect("root")) {
                Background.until(() -> unreachable(root).size() == 2);
                String sentence =
                        "cannot be reached as it advertises: it advertises the same address %s as"
                                + " %s: give each node its own in advertise-kafka-addr";
                assertThat(unreachable(root))
                        .isEqualTo(
                                Map.of(
                                        "a",
                                        sentence.formatted(shared, "c"),
                                        "c",
                                        sentence.formatted(shared, "a")));
                awaitLine(logged, sentence.formatted(shared, "c"));
                Background.until(() ->
                        agents.admin("b", "/console/notes")
                                .body()
                                .contains(sentence.formatted(shared, "a")));
                assertThat(agents.admin("a", "/metrics").body()).contains("\"unreachable\"} 1.0");
            }
            agents.stop("c");
            try (Proglog root = agents.connect("root")) {
                Background.until(() -> unreachable(root).isEmpty());
            }
        }
    }

    @Test
    @Tag("cluster")
    @Tag("slow")
    void nodesWithoutTopicsOrKafkasPortCompareTheirAddressesToo(@TempDir Path folder)
            throws IOException {
        try (TestAgents agents = TestAgents.in(folder);
                LoggedLines logged = LoggedLines.of(CHECK)) {
            String shared = "127.0.0.1:" + agents.settings("a").get(Setting.RPC_PORT);
            agents.settings("b").put(Setting.ADVERTISE_RPC_ADDR, shared);
            agents.start("a");
            agents.start("b");

            awaitLine(logged, shared + " as b: give each node its own in advertise-rpc-addr");
        }
    }

    @Test
    @Tag("seconds")
    void aNodeWarnsAtItsStartOfAHostThatItsCertificateLacks(@TempDir Path folder) throws Exception {
        try (TestAgents agents = TestAgents.in(folder);
                LoggedLines logged = LoggedLines.of(CHECK)) {
            new OtherCertificates(agents.certificates()).renewServerForAnotherHost();

            agents.launch("a");

            assertThat(logged.lines())
                    .anyMatch(line ->
                            line.startsWith("WARN")
                                    && line.contains("is not for the advertised host 127.0.0.1"));
        }
    }

    private static void awaitLine(LoggedLines logged, String text) {
        Background.until(() -> logged.lines().stream().anyMatch(line -> line.contains(text)));
    }

    // As `proglog servers` asks.
    private static Map<String, String> unreachable(Proglog client) {
        return LogsGrpc.newBlockingStub(client.channel())
                .listLogs(
                        ListLogsRequest.newBuilder()
                                .setOnlyFormats(true)
                                .setAcceptsStale(true)
                                .build())
                .getNotesList()
                .stream()
                .filter(note -> !note.getUnreachable().isEmpty())
                .collect(Collectors.toMap(NodeNote::getNode, NodeNote::getUnreachable));
    }
}
