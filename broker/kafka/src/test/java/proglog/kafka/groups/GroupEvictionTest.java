package proglog.kafka.groups;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import proglog.LoggedLines;
import proglog.kafka.protocol.KafkaErrors;
import proglog.topics.catalogue.Holder;
import proglog.topics.groups.OffsetsRetention;
import proglog.topics.groups.ScriptedGroups;
import proglog.topics.v1.CatalogueState;
import proglog.topics.v1.Commit;
import proglog.topics.v1.Group;
import proglog.topics.v1.PartitionEntry;

/// A group of half a MiB stands for thousands of usual ones.
final class GroupEvictionTest {

    private static final String BULK = "m".repeat(512 << 10);
    private static final CatalogueState ALL =
            CatalogueState.newBuilder()
                    .putPartitions(
                            "orders",
                            PartitionEntry.newBuilder().setName("orders").setId(7).build())
                    .build();

    private final ScriptedGroups log = new ScriptedGroups();
    private final Coordinator coordinator =
            new Coordinator(
                    new GroupSource(
                            () -> Optional.of(log.store()),
                            () -> ALL,
                            () -> {},
                            () -> OffsetsRetention.DEFAULT,
                            Optional.empty()));

    GroupEvictionTest() {
        log.commitAtOnce();
    }

    private static Group.Builder group(String principal, String name, long millis) {
        var commit = Commit.newBuilder().setOffset(42).setMetadata(BULK).setMillis(millis);
        return Group.newBuilder()
                .setName(name)
                .putCommits(7, commit.setCommitter(Holder.key(principal)).build());
    }

    private void store(Group.Builder group) {
        log.store().change(1, group.build()).join();
    }

    private Errors commit(String principal, String name, long millis) {
        Group.Builder group = group(principal, name, millis);
        return KafkaErrors.ofGroup(
                        () -> {
                            Coordinator.Term term = coordinator.with(led -> led);
                            CommitsApi.requireRoom(term, term.stored(name), group, false);
                            store(group);
                        })
                .error();
    }

    private Set<String> names() {
        return log.store().groups().keySet();
    }

    @Test
    void throwAwayGroupsMakeRoomForTheirLikeAndForNobodyElses() {
        store(group("sink", "yearly", 1));
        store(group("other", "job-of-another", 1));
        store(group("other", "job-1000", 1));
        Group.Builder running = group("sink", "job-1001", 1);
        running.getGenerationBuilder().addMembersBuilder().setId("a").setSessionMillis(600_000);
        store(running);

        for (int i = 0; i < 300; i++) {
            assertThat(commit("sink", "job-" + i, 1000 + i)).isEqualTo(Errors.NONE);
            coordinator.evict();
        }

        assertThat(names()).contains("yearly", "job-of-another", "job-1000", "job-1001");
        assertThat(IntStream.range(0, 300).mapToObj(i -> names().contains("job-" + i)).toList())
                .as("the longest idle go first")
                .isSorted()
                .startsWith(false)
                .endsWith(true);
        assertThat(coordinator.with(GroupRoom::usage).get("all_groups")).isBetween(0.85, 0.95);
    }

    @Test
    void aNewGroupWaitsWhileAllOthersAreInUse() {
        long now = System.currentTimeMillis();
        int count = 0;
        while (commit("sink", "job-" + count, now) == Errors.NONE) {
            count++;
        }
        coordinator.evict();
        assertThat(names()).hasSize(count);

        store(group("sink", "job-5", now - 61_000));
        assertThat(commit("sink", "job-1000", now)).isEqualTo(Errors.COORDINATOR_LOAD_IN_PROGRESS);
        coordinator.evict();

        assertThat(commit("sink", "job-1000", now)).isEqualTo(Errors.NONE);
        assertThat(names()).hasSize(count).doesNotContain("job-5");
    }

    @Test
    void evictsOnlyOnceRoomIsAskedForAndLogsTheOffsets() {
        for (int i = 0; i < 92; i++) {
            store(group("sink", "job-" + i, 1000 + i));
        }
        coordinator.evict();
        assertThat(names()).hasSize(92);

        try (LoggedLines each = LoggedLines.of(GroupRemoval.class.getName());
                LoggedLines all = LoggedLines.of(GroupEviction.class.getName())) {
            assertThat(commit("other", "billing", 1)).isEqualTo(Errors.NONE);
            coordinator.evict();

            assertThat(names()).contains("billing", "job-91").doesNotContain("job-0");
            assertThat(each.lines())
                    .contains(
                            "INFO the consumer group 'job-0' is evicted, without a member or a"
                                    + " commit since 1970-01-01T00:00:01Z; its offsets are deleted:"
                                    + " orders at 42");
            assertThat(all.lines())
                    .anyMatch(line ->
                            line.startsWith(
                                    "WARN evicted %s idle consumer groups such as 'job-0'"
                                            .formatted(93 - names().size())));
        }
    }
}
