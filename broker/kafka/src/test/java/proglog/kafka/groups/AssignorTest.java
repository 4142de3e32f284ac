package proglog.kafka.groups;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;
import proglog.kafka.groups.TopicLayout.Topic;

final class AssignorTest {

    private final SequencedMap<Topic, List<String>> subscribers = new LinkedHashMap<>();

    private Topic topic(int number, int partitions, String... members) {
        Topic topic = new Topic(new Uuid(number, 0), partitions);
        subscribers.put(topic, List.of(members));
        return topic;
    }

    private static Map<Uuid, List<Integer>> share(
            Map<String, Set<PartitionKey>> shares, String member) {
        return PartitionKey.byTopic(shares.getOrDefault(member, Set.of()));
    }

    @Test
    void rangeGivesAMemberTheSamePartitionsOfTopicsOfOneSize() {
        Topic orders = topic(1, 3, "a", "b");
        Topic refunds = topic(2, 3, "a", "b");
        Topic small = topic(3, 1, "b", "c");

        var shares = Assignor.RANGE.assign(subscribers, Map.of());

        assertThat(share(shares, "a"))
                .isEqualTo(Map.of(orders.id(), List.of(0, 1), refunds.id(), List.of(0, 1)));
        assertThat(share(shares, "b"))
                .isEqualTo(
                        Map.of(
                                orders.id(),
                                List.of(2),
                                refunds.id(),
                                List.of(2),
                                small.id(),
                                List.of(0)));
        assertThat(share(shares, "c")).isEmpty();
    }

    @Test
    void uniformMovesOnlyWhatANewMemberGetsAndSpreadsEachTopic() {
        var _ = topic(1, 6, "a", "b");
        var _ = topic(2, 6, "a", "b");
        var before = Assignor.UNIFORM.assign(subscribers, Map.of());
        subscribers.replaceAll((_, _) -> List.of("a", "b", "c"));

        var after = Assignor.UNIFORM.assign(subscribers, before);

        assertThat(before.get("a")).containsAll(after.get("a"));
        assertThat(before.get("b")).containsAll(after.get("b"));
        assertThat(after.values()).map(Set::size).containsExactly(4, 4, 4);
        assertThat(share(after, "c").values()).map(List::size).containsExactly(2, 2);
    }

    @Test
    void uniformPassesAPartitionAlongAChainOfMembers() {
        var _ = topic(1, 3, "a");
        var _ = topic(2, 2, "b");
        var _ = topic(3, 1, "c");
        var before = Assignor.UNIFORM.assign(subscribers, Map.of());
        var _ = topic(1, 3, "a", "b");
        var _ = topic(2, 2, "b", "c");

        assertThat(Assignor.UNIFORM.assign(subscribers, before).values())
                .map(Set::size)
                .containsExactly(2, 2, 2);
    }

    @Test
    void uniformIsAsEvenAsAnyAssignmentAndKeepsItsOwnResult() {
        Map<String, Set<PartitionKey>> shares = Map.of();
        for (int seed = 0; seed < 300; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            subscribers.clear();
            for (int number = 0; number < 3; number++) {
                List<String> members =
                        IntStream.range(0, 4)
                                .filter(_ -> random.nextBoolean())
                                .mapToObj(String::valueOf)
                                .toList();
                if (!members.isEmpty()) {
                    var _ = topic(number, 1 + random.nextInt(3), members.toArray(String[]::new));
                }
            }
            List<List<String>> choices = new ArrayList<>();
            subscribers.forEach((topic, members) ->
                    IntStream.range(0, topic.partitions()).forEach(_ -> choices.add(members)));

            shares = Assignor.UNIFORM.assign(subscribers, shares);

            assertThat(shares.values().stream().flatMap(Set::stream))
                    .as("seed %s", seed)
                    .hasSize(choices.size())
                    .doesNotHaveDuplicates();
            assertThat(shares.values().stream().mapToInt(one -> one.size() * one.size()).sum())
                    .as("seed %s", seed)
                    .isEqualTo(leastSumOfSquares(choices, new HashMap<>()));
            assertThat(Assignor.UNIFORM.assign(subscribers, shares))
                    .as("seed %s", seed)
                    .isEqualTo(shares);
        }
    }

    private static int leastSumOfSquares(List<List<String>> choices, Map<String, Integer> sizes) {
        if (choices.isEmpty()) {
            return sizes.values().stream().mapToInt(size -> size * size).sum();
        }
        int least = Integer.MAX_VALUE;
        for (String member : choices.getFirst()) {
            sizes.merge(member, 1, Integer::sum);
            least = Math.min(least, leastSumOfSquares(choices.subList(1, choices.size()), sizes));
            sizes.merge(member, -1, Integer::sum);
        }
        return least;
    }
}
