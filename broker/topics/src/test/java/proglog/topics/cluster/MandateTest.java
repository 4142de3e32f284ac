package proglog.topics.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Deadline;
import proglog.consensus.PeerNetwork;
import proglog.security.Action;
import proglog.security.Authorizer;
import proglog.security.MutualTls;
import proglog.security.Subject;
import proglog.security.TlsFiles;
import proglog.security.cli.CertsCommand;
import proglog.topics.access.CallerPermissions;
import proglog.topics.access.ClusterAcl;
import proglog.topics.access.Permissions;
import proglog.topics.access.StoredAccess;
import proglog.topics.access.TestRules;
import proglog.topics.catalogue.Catalogue;
import proglog.topics.catalogue.RegistryChanges;
import proglog.topics.replicas.ScriptedNode;
import proglog.topics.v1.AccessGrpc;
import proglog.topics.v1.Change;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.Registry;
import proglog.topics.v1.ReplicaReport;
import proglog.topics.v1.RuleEntry;

/// A change is authorized against the state that it changes.
final class MandateTest {

    private static final Subject DAVE = new Subject("dave");
    private static final List<RuleEntry> POWER = TestRules.parse("dave logs/cluster:access manage");

    private MutualTls tls;
    private PeerNetwork network;
    private ScriptedNode node;
    private StoredAccess stored;
    private ClusterAcl acl;

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        assertThat(CertsCommand.commandLine().execute("--dir", folder.toString())).isZero();
        tls = MutualTls.open(TlsFiles.in(folder, "peer"));
        network = PeerNetwork.open(tls, "test");
        network.start(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        node = new ScriptedNode(network, folder);
        node.reports(PartitionEntry.getDefaultInstance(), ReplicaReport.getDefaultInstance());
        stored = new StoredAccess(node.catalogue, () -> true, node.context::registry);
        acl = stored.beside(TestRules.FILE);
        storeOnly(POWER);
    }

    @AfterEach
    void stop() {
        network.close();
        tls.close();
    }

    private void storeOnly(List<RuleEntry> rules) {
        Registry before = node.catalogue.state().getRegistry();
        Registry after = before.toBuilder().clearRules().addAllRules(rules).build();
        node.commit(
                Catalogue.command(
                        Change.newBuilder()
                                .setRegistry(RegistryChanges.between(before, after))
                                .build()));
    }

    // The port has admitted the call by the rules that the node knows.
    private <T> T asDave(Supplier<T> change) {
        assertThat(acl.permits(DAVE, Authorizer.ACCESS, Action.MANAGE)).isTrue();
        return new CallerPermissions(Permissions.of(acl, DAVE))
                .changing(AccessGrpc.getChangeRulesMethod(), "", change);
    }

    private Optional<PartitionEntry> createTopic() {
        PartitionEntry wanted = PartitionEntry.newBuilder().setName("a").setId(1).build();
        return node.context
                .editor()
                .edit(
                        "a",
                        all -> Optional.of(all.getPartitionsOrDefault("a", wanted)),
                        Deadline.never());
    }

    @Test
    void aNodeThatLearnsOfARevocationWhileItCatchesUpStoresNoRule() {
        node.atNextBarrier(() -> storeOnly(List.of()));

        assertThatThrownBy(
                        () -> asDave(() -> stored.add(TestRules.parse("dave logs/* read"), DAVE)))
                .hasMessageStartingWith("PERMISSION_DENIED");
        assertThat(stored.known().orElseThrow().getRulesList()).isEmpty();
    }

    @Test
    void neitherDoesItChangeATopic() {
        node.atNextBarrier(() -> storeOnly(List.of()));

        assertThatThrownBy(() -> asDave(this::createTopic))
                .hasMessageStartingWith("PERMISSION_DENIED");
        assertThat(node.catalogue.find("a")).isEmpty();
    }

    @Test
    void theLeaderDropsAChangeThatArrivesAfterTheRulesHaveChanged() {
        Change late =
                Change.newBuilder()
                        .addPut(PartitionEntry.newBuilder().setName("a").setId(1))
                        .setAuthorizedAt(stored.current().getRevision())
                        .build();
        storeOnly(List.of());

        node.context.editor().propose(late, Deadline.never());

        assertThat(node.catalogue.find("a")).isEmpty();
    }

    @Test
    void aClientWithThePermissionChangesTopicsAndMayGiveItUp() {
        assertThat(asDave(this::createTopic)).isPresent();
        assertThat(asDave(() -> stored.remove(Set.copyOf(POWER), DAVE)).getHasChanged()).isTrue();
    }
}
