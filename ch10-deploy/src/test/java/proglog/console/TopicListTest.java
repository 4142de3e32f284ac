package proglog.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Bytes;
import proglog.consensus.TestCertificates;
import proglog.http.Caller;
import proglog.http.Request;
import proglog.logs.v1.CopyInfo;
import proglog.logs.v1.GroupInfo;
import proglog.logs.v1.LogInfo;
import proglog.security.Action;
import proglog.security.Authorizer;
import proglog.security.Subject;

/// What the console shows of topics and of the groups that read them.
final class TopicListTest {

    private static final LogInfo FIRST =
            LogInfo.newBuilder()
                    .setLeader("a")
                    .setFirst(2)
                    .setNext(10)
                    .setBytes(100)
                    .putSettings("cleanup.policy", "compact")
                    .addCopies(CopyInfo.newBuilder().setNode("a"))
                    .build();
    private static final LogInfo EMPTY = LogInfo.newBuilder().setLeader("b").build();
    private static final LogInfo LEADERLESS = LogInfo.newBuilder().setNext(5).setBytes(7).build();
    private static final LogInfo SILENT = LogInfo.getDefaultInstance();

    private final TopicList topics =
            new TopicList(
                    false,
                    new TreeMap<>(
                            Map.of(
                                    "t", named("t", FIRST, EMPTY, LEADERLESS),
                                    "u", named("u", FIRST, SILENT))),
                    List.of());
    private final GroupInfo.Builder group = GroupInfo.newBuilder().setName("g").setState("Stable");

    private static GroupInfo.Partition.Builder partition(String topic, int number) {
        return GroupInfo.Partition.newBuilder()
                .setTopic(topic)
                .setPartition(number)
                .setLog(name(topic, number));
    }

    private static String name(String topic, int number) {
        return number == 0 ? topic : topic + ":" + number;
    }

    private static List<LogInfo> named(String topic, LogInfo... partitions) {
        return IntStream.range(0, partitions.length)
                .mapToObj(i -> partitions[i].toBuilder().setName(name(topic, i)).build())
                .toList();
    }

    @Test
    void sumsATopicOnlyIfEveryPartitionIsKnown() {
        assertThat(topics.summary("t"))
                .isEqualTo(new TopicList.Summary("t", 3, 13, 15, 107, true, false, 1, 0, 0));
        assertThat(topics.summary("u"))
                .isEqualTo(new TopicList.Summary("u", 2, -1, -1, 100, true, false, 1, 0, 0));
        assertThat(topics.details("u"))
                .containsExactly(
                        new TopicList.Partition(
                                "a",
                                List.of(new ReplicaView("a", "", 0)),
                                2,
                                10,
                                8,
                                100,
                                Optional.empty()),
                        new TopicList.Partition("", List.of(), -1, -1, -1, 0, Optional.empty()));
    }

    @Test
    void countsNoMarkersUnlessATrimHasDeletedSome() {
        LogInfo whole = EMPTY.toBuilder().setNext(10).setMarkers(4).build();
        LogInfo trimmed = whole.toBuilder().setFirst(5).build();
        var partitions = Map.of("t", named("t", whole), "u", named("u", trimmed));
        TopicList list = new TopicList(false, new TreeMap<>(partitions), List.of());

        assertThat(list.summary("t"))
                .isEqualTo(new TopicList.Summary("t", 1, 6, 6, 0, false, false, 0, 0, 0));
        assertThat(list.summary("u"))
                .isEqualTo(new TopicList.Summary("u", 1, 5, 6, 0, false, true, 0, 0, 0));
    }

    @Test
    void listsEachRiskOnceWithItsPartitionsAndThatOfTheGroups() {
        LogInfo.Builder risky = FIRST.toBuilder().addRisks("too few zones");
        TopicList list =
                new TopicList(
                        false,
                        new TreeMap<>(Map.of("t", List.of(risky.setName("t").build(), EMPTY))),
                        List.of(risky.setName("kafka:groups").build()));

        assertThat(list.summary("t").atRisk()).isOne();
        assertThat(list.risks())
                .containsExactly(new TopicList.Risk("too few zones", List.of("t", "kafka:groups")));
    }

    @Test
    void aGroupHasARowForEachPartitionOfTheTopicsThatItReads() {
        group.addMembersBuilder().setId("m2").setClientId("c").setHost("h").setInstanceId("i");
        group.addMembersBuilder().setId("m1").addAssigned(partition("t", 1));
        group.addOffsetsBuilder().setPartition(partition("t", 2)).setOffset(1);
        group.addOffsetsBuilder().setPartition(partition("t", 0)).setOffset(0);
        group.addOffsetsBuilder().setPartition(partition("u", 0));
        group.addOffsetsBuilder().setPartition(partition("deleted", 0));

        GroupView view = GroupView.of(group.build(), topics, topic -> !topic.equals("u"));

        assertThat(view.group())
                .isEqualTo(new GroupView.Summary("g", "Stable", 2, List.of("t"), 3, 8, true));
        assertThat(view.members())
                .containsExactly(
                        new GroupView.Member("m1", "", "", ""),
                        new GroupView.Member("m2", "c", "h", "i"));
        assertThat(view.offsets())
                .containsExactly(
                        new GroupView.Offset("t", 0, 0, 10, 8, ""),
                        new GroupView.Offset("t", 1, -1, 0, 0, "m1"),
                        new GroupView.Offset("t", 2, 1, -1, -1, ""));
    }

    @Test
    void theLagOfAGroupIsPartialWhileAPartitionIsUnknown() {
        group.addOffsetsBuilder().setPartition(partition("u", 0)).setOffset(10);

        assertThat(GroupView.of(group.build(), topics, _ -> true).group())
                .isEqualTo(new GroupView.Summary("g", "Stable", 0, List.of("u"), 2, 0, true));
    }

    @Test
    void aViewerWithACertificateSeesWhatTheAclPermits(@TempDir Path folder) throws Exception {
        Authorizer rules =
                new Authorizer() {
                    @Override
                    public boolean permits(Subject subject, String object, Action action) {
                        return object.equals("logs/t") && action == Action.CONSUME;
                    }

                    @Override
                    public long generation() {
                        return 0;
                    }
                };
        Path file = TestCertificates.make(folder).folder().resolve("root.pem");
        var root =
                (X509Certificate)
                        CertificateFactory.getInstance("X.509")
                                .generateCertificate(
                                        new ByteArrayInputStream(Files.readAllBytes(file)));
        Caller caller = new Caller(Caller.UNKNOWN.address(), Optional.of(root));
        Viewer viewer =
                new Viewer(new Request("GET", "/", Map.of(), Map.of(), Bytes.EMPTY, caller), rules);

        assertThat(viewer.sees("t:1")).isTrue();
        assertThat(viewer.sees("u")).isFalse();
    }
}
