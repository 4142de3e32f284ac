package proglog.kafka.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;
import proglog.kafka.protocol.Caller;
import proglog.kafka.protocol.Operations;
import proglog.security.AclEntry;
import proglog.security.Action;
import proglog.security.Authorizer;
import proglog.security.Subject;
import proglog.topics.access.ClusterAcl;
import proglog.topics.access.Need;
import proglog.topics.v1.AccessChanged;

/// How a policy appears to Kafka's clients: as bindings, and as authorized operations.
final class AclsApiTest {

    private static final Subject EVE = new Subject("eve");
    private static final InetSocketAddress ADDRESS =
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);

    private record Policy(List<AclEntry> entries, long generation) implements Authorizer {
        @Override
        public boolean permits(Subject subject, String object, Action action) {
            return entries.contains(new AclEntry(subject, object, action, true));
        }
    }

    private static AclEntry allow(String object, Action action) {
        return new AclEntry(EVE, object, action, true);
    }

    private static Caller caller(AclEntry... entries) {
        return new Caller(EVE, ADDRESS, Optional.of(new Policy(List.of(entries), 0)));
    }

    private static Stream<String> names(int operations) {
        return Utils.from32BitField(operations).stream()
                .map(code -> AclOperation.fromCode(code).name());
    }

    @Test
    void translatesObjectsIntoPatternsAndLeavesOutTheDefaultLog() {
        Caller caller =
                caller(
                        allow("*", Action.INSPECT),
                        allow("*", Action.PRODUCE),
                        allow("logs/*", Action.CONSUME),
                        allow("logs/a*b*", Action.PRODUCE),
                        new AclEntry(EVE, "groups/shop-*", Action.MANAGE, false));

        assertThat(AclsApi.ofFile(ClusterAcl.of(caller.rules().orElseThrow())))
                .map(one ->
                        "%s %s %s %s %s"
                                .formatted(
                                        one.entry().permissionType(),
                                        one.entry().operation(),
                                        one.pattern().resourceType(),
                                        one.pattern().patternType(),
                                        one.pattern().name()))
                .containsExactlyInAnyOrder(
                        "ALLOW DESCRIBE CLUSTER LITERAL kafka-cluster",
                        "ALLOW READ TOPIC LITERAL *",
                        "ALLOW WRITE TOPIC LITERAL a*b*",
                        "DENY DELETE GROUP PREFIXED shop-");
    }

    @Test
    void showsThatOnlyTheManagerOfAllGroupsHasAllTransactionalIds() {
        assertThat(onTransactions(allow("groups/*", Action.MANAGE)))
                .containsExactly("User:eve ALLOW WRITE *");
        assertThat(onTransactions(allow("groups/shop-*", Action.MANAGE))).isEmpty();
        assertThat(onTransactions(allow("groups/*", Action.CONSUME))).isEmpty();
    }

    private static Stream<String> onTransactions(AclEntry entry) {
        return AclsApi.ofFile(ClusterAcl.of(caller(entry).rules().orElseThrow()))
                .filter(one -> one.pattern().resourceType() == ResourceType.TRANSACTIONAL_ID)
                .map(one ->
                        "%s %s %s %s"
                                .formatted(
                                        one.entry().principal(),
                                        one.entry().permissionType(),
                                        one.entry().operation(),
                                        one.pattern().name()));
    }

    @Test
    void saysWhichPermissionWouldShowATopic() {
        assertThatThrownBy(() -> caller().requireToSee("unseen"))
                .isInstanceOf(TopicAuthorizationException.class)
                .hasMessageEndingWith("to grant it: proglog acl add eve logs/unseen describe");
    }

    @Test
    void anyPermissionOnAResourceImpliesDescribingIt() {
        Caller caller = caller(allow("logs/a", Action.PRODUCE), allow("groups/a", Action.MANAGE));

        assertThat(names(Operations.onTopic(caller, "a")))
                .containsOnly("WRITE", "DESCRIBE", "DESCRIBE_CONFIGS");
        assertThat(names(Operations.onGroup(caller, "a")))
                .containsOnly("DELETE", "DESCRIBE", "DESCRIBE_CONFIGS", "ALTER_CONFIGS");
        assertThat(Operations.onTopic(caller, "b")).isZero();
        assertThat(Operations.onGroup(caller, "b")).isZero();
    }

    @Test
    void onlyACallerThatMayDescribeTheClusterLearnsItsOperationsThere() {
        assertThat(names(Operations.onCluster(caller(allow("*", Action.INSPECT)))))
                .containsOnly("DESCRIBE", "DESCRIBE_CONFIGS");
        assertThat(Operations.onCluster(caller(allow("logs/*", Action.MANAGE)))).isZero();
    }

    @Test
    void aProducerIdNeedsThePermissionToProduceToSomeTopic() {
        caller(allow("logs/a", Action.PRODUCE)).require(Need.PRODUCER_ID);

        assertThatThrownBy(() ->
                        caller(
                                        allow("logs/a", Action.CONSUME),
                                        allow(Authorizer.ANYTHING, Action.PRODUCE))
                                .require(Need.PRODUCER_ID))
                .isInstanceOf(ClusterAuthorizationException.class);
    }

    @Test
    void aRevocationThatANodeHasNotConfirmedFailsAndNamesTheNode() {
        Revocations.requireFinal(AccessChanged.getDefaultInstance());

        assertThatThrownBy(() ->
                        Revocations.requireFinal(
                                AccessChanged.newBuilder().addLaggingNodes("n3").build()))
                .isInstanceOf(TimeoutException.class)
                .hasMessageContaining("n3");
    }
}
