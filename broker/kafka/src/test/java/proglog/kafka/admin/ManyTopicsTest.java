package proglog.kafka.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterConfigsResource;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.MetadataRequest;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.kafka.protocol.Caller;
import proglog.kafka.protocol.LoneBroker;
import proglog.kafka.protocol.Reauthorization;
import proglog.security.Action;
import proglog.security.Authorizer;
import proglog.security.Subject;
import proglog.topics.v1.PartitionEntry;

/// The topics of a request change together, and each has its own result. The node has room for 64
/// partitions.
@Tag("seconds")
final class ManyTopicsTest {

    private static final Caller ANYONE = caller(Optional.empty());

    @AutoClose private static LoneBroker broker;
    private static TopicsApi topics;

    @BeforeAll
    static void createTheFirstTopics(@TempDir Path directory) throws IOException {
        broker = LoneBroker.start(directory);
        topics = new LoneAdmin(broker).topics;
        assertThat(create(false, ANYONE, "a", "b", "c")).containsOnly(Errors.NONE);
    }

    private static Caller caller(Optional<Authorizer> rules) {
        return new Caller(
                new Subject("dave"),
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 1),
                rules);
    }

    private static List<Errors> create(boolean onlyChecks, Caller caller, String... names) {
        var request = new CreateTopicsRequestData().setValidateOnly(onlyChecks);
        for (String name : names) {
            request.topics()
                    .add(
                            new CreatableTopic()
                                    .setName(name)
                                    .setNumPartitions(name.equals("wide") ? 65 : 1)
                                    .setReplicationFactor((short) 1));
        }
        return topics.create(request, caller).topics().stream()
                .map(one -> Errors.forCode(one.errorCode()))
                .toList();
    }

    private static PartitionEntry first(String topic) {
        return broker.metadata().partitions(topic).getFirst();
    }

    @Test
    void theCatalogueAllocatesTheIdsOfTheFirstTopics() {
        assertThat(Stream.of("a", "b", "c").map(name -> first(name).getId() - first("a").getId()))
                .containsExactly(0L, 1L, 2L);
        assertThat(broker.metadata().catalogue().getOriginsList())
                .containsExactly((int) (first("a").getId() >>> Integer.SIZE));
    }

    @Test
    void aTopicThatFailsLeavesItsRoomToTheOthers() {
        String[] names = {"before", "wide", "a", "no name", "__consumer_offsets", "after"};
        var expected =
                List.of(
                        Errors.NONE,
                        Errors.POLICY_VIOLATION,
                        Errors.TOPIC_ALREADY_EXISTS,
                        Errors.INVALID_TOPIC_EXCEPTION,
                        Errors.INVALID_REQUEST,
                        Errors.NONE);

        assertThat(create(true, ANYONE, names)).isEqualTo(expected);
        assertThat(broker.metadata().all()).doesNotContainKeys("before", "after");
        assertThat(create(false, ANYONE, names)).isEqualTo(expected);
        assertThat(broker.metadata().all()).doesNotContainKey("wide");
        assertThat(List.of("before", "after"))
                .allMatch(name -> broker.metadata().leader(first(name)).isPresent());
    }

    @Test
    void settingsChangeInOneEntry() {
        var request = new IncrementalAlterConfigsRequestData();
        for (String name : List.of("a", "b", "c")) {
            var resource =
                    new AlterConfigsResource()
                            .setResourceType(ConfigResource.Type.TOPIC.id())
                            .setResourceName(name);
            resource.configs()
                    .add(
                            new AlterableConfig()
                                    .setName("retention.ms")
                                    .setValue(name.equals("b") ? "soon" : "90000"));
            request.resources().add(resource);
        }

        assertThat(new LoneAdmin(broker).configs.alter(request, ANYONE).responses())
                .map(one -> Errors.forCode(one.errorCode()))
                .containsExactly(Errors.NONE, Errors.INVALID_CONFIG, Errors.NONE);
        assertThat(first("c").getRetainMillis()).isEqualTo(90_000);
        assertThat(first("a").getRevision()).isEqualTo(first("c").getRevision());
    }

    @Test
    void topicsOfFirstUseAreAdoptedGrownAndDeleted() {
        List<String> names = List.of("x", "__cluster_metadata", "y");
        var growth = new CreatePartitionsRequestData();
        names.forEach(
                name -> growth.topics().add(new CreatePartitionsTopic().setName(name).setCount(2)));
        var expected = List.of(Errors.NONE, Errors.UNKNOWN_TOPIC_OR_PARTITION, Errors.NONE);

        assertThat(
                        new MetadataApi(
                                        broker.metadata(),
                                        broker.topics().admin(),
                                        broker.ids(),
                                        1,
                                        "test")
                                .describe(
                                        new MetadataRequest.Builder(names, true).build(),
                                        ANYONE,
                                        LoneBroker.ARRIVAL)
                                .topics())
                .map(one -> Errors.forCode(one.errorCode()))
                .containsExactly(Errors.NONE, Errors.INVALID_TOPIC_EXCEPTION, Errors.NONE);
        assertThat(first("y").getIsImplicit()).isTrue();
        assertThat(create(false, ANYONE, "x", "y")).containsOnly(Errors.NONE);
        assertThat(topics.grow(growth, ANYONE).results())
                .map(one -> Errors.forCode(one.errorCode()))
                .isEqualTo(expected);
        assertThat(broker.metadata().partitions("y")).hasSize(2);
        assertThat(
                        topics.delete(new DeleteTopicsRequestData().setTopicNames(names), ANYONE)
                                .responses())
                .map(one -> Errors.forCode(one.errorCode()))
                .isEqualTo(expected);
        assertThat(broker.metadata().all()).doesNotContainKeys("x", "y");
    }

    @Test
    void aPermissionThatEndsDuringTheRequestFailsOnlyItsTopic() {
        Set<String> asked = new HashSet<>();
        Authorizer rules =
                new Authorizer() {
                    @Override
                    public boolean permits(Subject subject, String object, Action action) {
                        asked.add(object);
                        return object.equals(
                                asked.contains("logs/kept") ? "logs/kept" : "logs/revoked");
                    }

                    @Override
                    public long generation() {
                        return asked.size();
                    }
                };

        assertThat(
                        Reauthorization.around(
                                new EmbeddedChannel(),
                                () -> create(false, caller(Optional.of(rules)), "revoked", "kept")))
                .containsExactly(Errors.TOPIC_AUTHORIZATION_FAILED, Errors.NONE);
        assertThat(broker.metadata().all()).containsKey("kept").doesNotContainKey("revoked");
    }
}
