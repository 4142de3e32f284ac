package proglog.kafka.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.channel.embedded.EmbeddedChannel;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.GroupAuthorizationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import proglog.security.Subject;
import proglog.topics.access.Need;
import proglog.topics.access.StoredRules;

/// Which requests a single rule admits.
final class CallerTest {

    private static final InetSocketAddress ADDRESS =
            new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 1);
    private static final Map<String, Consumer<Caller>> REQUESTS =
            Map.ofEntries(
                    request("metadata", one -> one.requireToSee("a")),
                    request("produce", one -> one.require(Need.PRODUCE, "a")),
                    request("fetch", one -> one.require(Need.CONSUME, "a")),
                    request("settings", one -> one.require(Need.SEE_TOPIC_SETTINGS, "a")),
                    request("create", one -> one.require(Need.CREATE_TOPIC, "a")),
                    request("move", one -> one.require(Need.MOVE_TOPIC, "a")),
                    request("move-some", one -> one.require(Need.MOVE_SOME_TOPIC)),
                    request("configure", one -> one.require(Need.CONFIGURE_BROKER)),
                    request("acls", one -> one.require(Need.CHANGE_ACCESS)),
                    request("inspect", one -> one.require(Need.SEE_CLUSTER)),
                    request("broker-settings", one -> one.require(Need.SEE_BROKER_SETTINGS)),
                    request("replicate", one -> one.require(Need.REPLICATE)),
                    request("producer-id", one -> one.require(Need.PRODUCER_ID)),
                    request("see-group", one -> one.require(Need.SEE_GROUP, "a")),
                    request("join", one -> one.require(Need.USE_GROUP, "a")),
                    request("delete-group", one -> one.require(Need.DELETE_GROUP, "a")),
                    request("configure-group", one -> one.require(Need.CONFIGURE_GROUP, "a")),
                    request("transact", one -> one.require(Need.TRANSACT, "a")),
                    request("see-transaction", one -> one.require(Need.SEE_TRANSACTION, "a")));

    private static Map.Entry<String, Consumer<Caller>> request(
            String name, Consumer<Caller> check) {
        return Map.entry(name, check);
    }

    private static Caller with(String object, String action) {
        return new Caller(
                new Subject("ann"), ADDRESS, Optional.of(StoredRules.only("ann", object, action)));
    }

    private static List<String> admitted(Caller caller) {
        List<String> admitted = new ArrayList<>();
        REQUESTS.forEach((name, check) -> {
            try {
                check.accept(caller);
                admitted.add(name);
            } catch (AuthorizationException denial) {
                assertThat(denial).hasMessageFindingMatch("proglog acl add ann|on logs/<topic>");
            }
        });
        return admitted;
    }

    @ParameterizedTest
    @CsvSource({
        "logs/a, produce, metadata produce producer-id",
        "logs/b, produce, producer-id",
        "logs/a, consume, metadata fetch",
        "logs/a, manage, metadata settings create move move-some configure",
        "groups/a, consume, see-group join",
        "groups/a, manage, see-group delete-group",
        "groups/a, alter-configs, configure-group",
        "transactions/a, produce, transact see-transaction",
        "*, inspect, inspect",
        "*, create, create",
        "*, alter-configs, configure broker-settings",
        "*, cluster-action, replicate",
        "*, idempotent-write, producer-id",
        "logs/cluster:access, manage, acls inspect move move-some configure"
    })
    void aRuleAdmitsOnlyItsRequests(String object, String action, String requests) {
        Caller caller = with(object, action);

        assertThat(admitted(caller)).containsExactlyInAnyOrder(requests.split(" ", -1));
        assertThat(caller.has(Need.LIST_EVERYTHING)).isEqualTo(requests.contains("inspect"));
    }

    @Test
    void aRuleCoversTheLongestTransactionalId() {
        Caller caller = with("transactions/a*", "produce");
        String longest = "a".repeat(Limits.TRANSACTIONAL_ID_CHARACTERS);

        caller.require(Need.TRANSACT, longest);

        assertThat(caller.has(Need.SEE_TRANSACTION, longest)).isTrue();
        assertThat(caller.has(Need.SEE_TRANSACTION, longest + "a")).isFalse();
    }

    @Test
    void aDenialNamesTheRuleThatIsMissing() {
        Caller caller = with("logs/b", "consume");

        assertThatThrownBy(() -> caller.require(Need.SEE_TOPIC_SETTINGS, "a"))
                .isInstanceOf(TopicAuthorizationException.class)
                .hasMessageEndingWith(" logs/a describe-configs");
        assertThatThrownBy(() -> caller.require(Need.CONFIGURE_GROUP, "a"))
                .isInstanceOf(GroupAuthorizationException.class)
                .hasMessageEndingWith(" groups/a alter-configs");
    }

    @Test
    void aConnectionHasTheRulesOfItsUserAndItsHost() {
        EmbeddedChannel channel =
                new EmbeddedChannel() {
                    @Override
                    protected SocketAddress remoteAddress0() {
                        return ADDRESS;
                    }
                };
        channel.attr(Caller.USER).set(new Subject("ann"));

        assertThat(
                        admitted(
                                Caller.of(
                                        channel,
                                        Optional.of(
                                                StoredRules.only(
                                                        "ann", "*", "inspect from 127.0.0.1")))))
                .containsExactly("inspect");
        assertThat(admitted(Caller.of(channel, Optional.empty())))
                .hasSameElementsAs(REQUESTS.keySet());
    }
}
