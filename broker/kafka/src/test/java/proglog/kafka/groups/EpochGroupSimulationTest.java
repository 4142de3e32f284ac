package proglog.kafka.groups;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import proglog.kafka.protocol.KafkaErrors;
import proglog.topics.catalogue.BrokerSettings;
import proglog.topics.groups.ScriptedGroups;
import proglog.topics.v1.GroupEntry;
import proglog.topics.v1.Roster;

/// Consumers come, go, crash and change their subscriptions, while topics change, responses are
/// lost, writes fail, and the coordinator moves. No two consumers ever read one partition, and the
/// group converges once the faults end.
final class EpochGroupSimulationTest {

    private static final List<String> TOPICS = List.of("a", "b", "c");

    @Test
    void noPartitionHasTwoOwnersAndTheGroupConverges() {
        simulate(0, 10); // few enough to run for each mutant
    }

    @Test
    @Tag("seconds")
    @Tag("long")
    void thatHoldsForManyMoreSeeds() {
        simulate(10, 150);
    }

    private static void simulate(long first, long end) {
        for (long seed = first; seed < end; seed++) {
            Simulation simulation = new Simulation(seed);
            for (int step = 0; step < 300; step++) {
                simulation.disturb();
                simulation.requireSingleOwners();
            }
            simulation.requireConvergence();
        }
    }

    private static final class Consumer {
        String id = "";
        Optional<String> instance = Optional.empty();
        List<String> topics = List.of();
        int epoch;
        Set<PartitionKey> told = Set.of();
        Set<PartitionKey> reading = Set.of();
        boolean sendsAll = true;
        long heard;
    }

    private static final class Simulation {

        private final long seed;
        private final SplittableRandom random;
        private final String assignor;
        private final boolean noticesLosses; // Java's client does, and librdkafka does not
        private final ScriptedGroups log = new ScriptedGroups();
        private final Map<String, Integer> counts = new HashMap<>(Map.of("a", 4, "b", 3));
        private final List<Consumer> consumers = new ArrayList<>();
        private TopicLayout topics = Heartbeats.topics(counts);
        private EpochGroups groups = new EpochGroups(log.store(), 1, 0, new GroupRoom());
        private long now;
        private int ids;

        Simulation(long seed) {
            this.seed = seed;
            random = new SplittableRandom(seed);
            assignor = random.nextBoolean() ? "uniform" : "range";
            noticesLosses = seed % 2 == 0;
        }

        void disturb() {
            Consumer one =
                    consumers.isEmpty() ? start() : consumers.get(random.nextInt(consumers.size()));
            switch (random.nextInt(30)) {
                case 0, 1 -> start();
                case 2 -> consumers.remove(one);
                case 3 -> stop(one);
                case 4 -> subscribe(one);
                case 5 -> changeATopic();
                case 6 -> elect();
                case 7, 8 -> pass(random.nextInt(15_000));
                case 9, 10, 11, 12, 13, 14 -> adopt(one);
                default -> heartbeat(one, true);
            }
        }

        private Consumer start() {
            Consumer started = new Consumer();
            started.id = "m" + ids++;
            started.instance =
                    Optional.of("i" + random.nextInt(3)).filter(_ -> random.nextInt(3) == 0);
            subscribe(started);
            consumers.add(started);
            return started;
        }

        private void subscribe(Consumer one) {
            one.topics = TOPICS.stream().filter(_ -> random.nextInt(4) > 0).toList();
            one.sendsAll = true;
        }

        private void stop(Consumer one) {
            consumers.remove(one);
            int epoch = one.instance.isPresent() ? Heartbeat.RESTARTS : Heartbeat.LEAVES;
            var _ = KafkaErrors.ofGroup(() -> call(one, Heartbeats.plain(one.id, epoch), true));
        }

        private void changeATopic() {
            String topic = TOPICS.get(random.nextInt(TOPICS.size()));
            if (random.nextInt(4) == 0) {
                counts.remove(topic);
            } else {
                counts.merge(topic, 1, Integer::sum);
            }
            topics = Heartbeats.topics(counts);
        }

        // The last change may have reached a majority although no member was told so.
        private void elect() {
            if (random.nextBoolean()) {
                log.commit();
            }
            log.elect(true);
            groups = new EpochGroups(log.store(), 1, now, new GroupRoom());
        }

        // Like a client, a consumer stops reading when one of its timeouts may have passed.
        private void pass(int millis) {
            now += millis;
            for (Consumer one : consumers) {
                Optional<EpochMember> member = group().find(one.id);
                if (now - one.heard >= group().sessionMillis()
                        || member.filter(known -> known.hasTimedOut(group().sessionMillis(), now))
                                .isPresent()) {
                    fence(one);
                }
            }
            groups.tick(now);
        }

        private void fence(Consumer one) {
            one.epoch = Heartbeat.JOINS;
            one.told = Set.of();
            one.sendsAll = true;
            adopt(one);
        }

        // A consumer takes its time to give partitions up, and reads new ones at once.
        private void adopt(Consumer one) {
            one.sendsAll |= !one.reading.equals(one.told);
            one.reading = one.told;
        }

        private EpochGroup group() {
            return groups.find(Heartbeats.GROUP, true, now)
                    .orElseGet(() -> groups.create(Heartbeats.GROUP, now));
        }

        private void heartbeat(Consumer one, boolean mayFail) {
            var request =
                    one.sendsAll
                            ? Heartbeats.owning(one.id, one.epoch, one.reading)
                                    .setRebalanceTimeoutMs(Heartbeats.REBALANCE_MILLIS)
                                    .setServerAssignor(assignor)
                                    .setSubscribedTopicNames(one.topics)
                            : Heartbeats.plain(one.id, one.epoch);
            one.sendsAll |= noticesLosses;
            try {
                call(one, request, mayFail).ifPresent(response -> hear(one, response));
            } catch (ApiException _) {
                fence(one);
            }
        }

        private void hear(Consumer one, ConsumerGroupHeartbeatResponseData response) {
            one.heard = now;
            one.epoch = response.memberEpoch();
            one.sendsAll = false;
            if (response.assignment() != null) {
                one.told = Heartbeats.assigned(response);
                one.reading = new HashSet<>(one.reading);
                one.sendsAll = one.reading.addAll(one.told);
            }
        }

        // Returns nothing if the write fails or takes too long, or if the response is lost.
        private Optional<ConsumerGroupHeartbeatResponseData> call(
                Consumer one, ConsumerGroupHeartbeatRequestData request, boolean mayFail) {
            EpochGroup group = group();
            group.configure(
                    GroupEntry.newBuilder()
                            .putSettings(
                                    "consumer.assignment.interval.ms", seed % 3 == 0 ? "4000" : "0")
                            .build(),
                    BrokerSettings.NONE);
            Heartbeat heartbeat = Heartbeats.of(request.setInstanceId(one.instance.orElse(null)));
            var response = group.heartbeat(heartbeat, topics, _ -> {}, now);
            while (groups.pending(Heartbeats.GROUP, group, one.id).isPresent()) {
                if (mayFail && random.nextInt(6) == 0) {
                    if (random.nextBoolean()) {
                        log.fail();
                    }
                    return Optional.empty();
                }
                log.commit();
            }
            return Optional.of(response).filter(_ -> !mayFail || random.nextInt(8) > 0);
        }

        void requireSingleOwners() {
            List<PartitionKey> read =
                    consumers.stream().flatMap(one -> one.reading.stream()).toList();
            List<PartitionKey> stored =
                    log
                            .store()
                            .roster(Heartbeats.GROUP)
                            .orElse(Roster.getDefaultInstance())
                            .getMembersList()
                            .stream()
                            .flatMap(one ->
                                    Stream.concat(
                                            one.getAssignedList().stream(),
                                            one.getRevokingList().stream()))
                            .map(PartitionKey::of)
                            .toList();
            assertThat(Set.copyOf(read).size())
                    .as("read with the seed %s", seed)
                    .isEqualTo(read.size());
            assertThat(Set.copyOf(stored).size())
                    .as("stored with the seed %s", seed)
                    .isEqualTo(stored.size());
        }

        private void requireNoTimeout(long time) {
            assertThat(consumers.stream().flatMap(one -> group().find(one.id).stream()))
                    .as("seed %s", seed)
                    .noneMatch(member ->
                            !member.isSilent(group().sessionMillis(), time)
                                    && member.hasTimedOut(group().sessionMillis(), time));
        }

        void requireConvergence() {
            Set<String> instances = new HashSet<>();
            consumers.removeIf(one -> one.instance.filter(id -> !instances.add(id)).isPresent());
            for (int round = 0; round < 40; round++) {
                for (Consumer one : consumers) {
                    adopt(one);
                    heartbeat(one, false);
                    requireSingleOwners();
                }
                if (round >= 6) { // a revocation that began among the faults may time out before
                    requireNoTimeout(now + 2000);
                }
                pass(2000);
            }
            int subscribed =
                    consumers.stream()
                            .flatMap(one -> one.topics.stream())
                            .distinct()
                            .mapToInt(topic -> counts.getOrDefault(topic, 0))
                            .sum();
            assertThat(group().state())
                    .as("seed %s", seed)
                    .isEqualTo(consumers.isEmpty() ? "Empty" : "Stable");
            assertThat(consumers.stream().flatMap(one -> one.reading.stream()))
                    .as("seed %s", seed)
                    .hasSize(subscribed);
            for (Consumer one : consumers) {
                assertThat(one.reading)
                        .as("seed %s", seed)
                        .allMatch(key -> one.topics.contains(topics.names().get(key.topic())));
            }
        }
    }
}
