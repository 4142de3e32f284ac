package proglog.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Background;
import proglog.Bytes;
import proglog.loadbalance.Proglog;
import proglog.topics.v1.AccessGrpc;
import proglog.topics.v1.ChangeRulesRequest;
import proglog.topics.v1.ChangeUserRequest;
import proglog.topics.v1.RuleLine;

/// Recovers the remaining node of a cluster of three.
@Tag("cluster")
final class RecoverTest {

    private static final int RECORDS = 50;

    @TempDir private Path folder;
    private TestAgents agents;

    @BeforeEach
    void prepare() {
        agents = TestAgents.in(folder);
    }

    @AfterEach
    void stop() {
        agents.close();
    }

    @Test
    @Tag("long")
    void theRemainingNodeKeepsItsRecordsUsersAndRules() throws Exception {
        TestKafka kafka = new TestKafka(agents, List.of("a", "b", "c"));
        agents.startThree();
        storeAUserWithARule();
        loseTwoAfterAppends();
        Restore files = new Restore(agents.config("c"));

        assertThat(files.comparison())
                .matches("the last entry of node 'c' has term [1-9]\\d* and index [1-9]\\d*")
                .isEqualTo(files.comparison());
        assertThat(files.recover())
                .isEqualTo(
                        "node 'c' is the only voter of cluster 'proglog-2' (formerly"
                                + " 'proglog'), with the records [0, 50)");
        assertThat(files.access()).contains("  user shop", "  rule shop * inspect");
        agents.settings("c").put(Setting.CLUSTER_ID, "proglog-2");
        Agent alone = agents.start("c");

        Background.until(() -> TestAgents.leads(alone));
        assertThat(alone.log().nodes()).hasSize(1);
        assertThat(agents.append(alone, "more")).isEqualTo(RECORDS);
        assertThat(alone.log().read(RECORDS - 1).value()).isEqualTo(Bytes.utf8("record 49"));
        Background.until(() -> agents.isReady("c"));
        try (Admin shop = Admin.create(kafka.withPassword("SCRAM-SHA-512", "shop", "pencil"))) {
            assertThat(shop.describeAcls(AclBindingFilter.ANY).values().get())
                    .anyMatch(binding -> binding.entry().principal().equals("User:shop"));
        }
    }

    private void storeAUserWithARule() throws IOException {
        try (Proglog root = agents.connect("root")) {
            var access = AccessGrpc.newBlockingStub(root.channel());
            var user = ChangeUserRequest.newBuilder().setName("shop").setPassword("pencil");
            var rule = RuleLine.newBuilder().setPrincipal("shop").setObject("*");
            var _ = access.changeUser(user.setStep(ChangeUserRequest.Step.STEP_ADD).build());
            var _ =
                    access.changeRules(
                            ChangeRulesRequest.newBuilder()
                                    .addRules(rule.setAction("inspect"))
                                    .build());
        }
    }

    @Test
    @Tag("long")
    void emptyNodesJoinIt() throws IOException {
        loseTwo();
        new Restore(agents.config("c")).recover();
        agents.settings("c").put(Setting.CLUSTER_ID, "proglog-2");
        agents.start("c");

        String gossip = "127.0.0.1:" + agents.settings("c").get(Setting.GOSSIP_PORT);
        agents.settings("b").put(Setting.CLUSTER_ID, "proglog-2");
        agents.settings("b").put(Setting.DATA_DIR, folder.resolve("node-b-emptied").toString());
        agents.settings("b").put(Setting.START_JOIN_ADDRS, gossip);
        Agent joined = agents.start("b");

        Background.until(() -> joined.log().offsets().next() == RECORDS);
        Background.until(() -> agents.leader().log().nodes().size() == 2);
    }

    @Test
    @Tag("long")
    void ignoresNodesOfTheFormerCluster() throws IOException {
        loseTwo();
        new Restore(agents.config("c")).recover();
        agents.settings("c").put(Setting.CLUSTER_ID, "proglog-2");
        Agent recovered = agents.start("c");
        Background.until(() -> TestAgents.leads(recovered));
        agents.append(recovered, "new");

        agents.launch("a"); // with what they had: they are a majority of what was
        agents.launch("b");
        agents.append(agents.agent("a"), "old");

        assertThat(recovered.log().read(RECORDS).value()).isEqualTo(Bytes.utf8("new"));
        assertThat(TestAgents.leads(recovered)).isTrue();
        assertThat(recovered.log().nodes()).hasSize(1);
    }

    @Test
    void rejectsInvalidDirectories() throws IOException {
        agents.settings("y").put(Setting.BOOTSTRAP, "true"); // first, so it waits for no seed
        Path missing = folder.resolve("missing");
        agents.settings("x").put(Setting.DATA_DIR, missing.toString());
        assertThatThrownBy(() -> new Restore(agents.config("x")).recover())
                .hasMessage("%s holds no node's data", missing);

        Agent running = agents.start("y");
        agents.append(running, "one");
        assertThatThrownBy(() -> new Restore(agents.config("y")).recover())
                .hasMessageContaining("in use");
        agents.stop("y");

        agents.settings("y").put(Setting.NODE_NAME, "z");
        assertThatThrownBy(() -> new Restore(agents.config("y")).recover())
                .hasMessage(
                        "%s belongs to node 'y', not to node 'z'",
                        agents.settings("y").get(Setting.DATA_DIR));
    }

    private void loseTwo() throws IOException {
        agents.startThree();
        loseTwoAfterAppends();
    }

    private void loseTwoAfterAppends() throws IOException {
        for (int i = 0; i < RECORDS; i++) {
            agents.append(agents.leader(), "record " + i);
        }
        agents.awaitAll(RECORDS);
        for (String name : new String[] {"a", "b", "c"}) {
            agents.stop(name);
        }
    }
}
