package proglog.kafka.groups;

import static org.assertj.core.api.Assertions.assertThat;
import static proglog.kafka.groups.Heartbeats.assigned;
import static proglog.kafka.groups.Heartbeats.join;
import static proglog.kafka.groups.Heartbeats.owning;
import static proglog.kafka.groups.Heartbeats.plain;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import proglog.kafka.protocol.Caller;
import proglog.security.Action;
import proglog.security.Authorizer;
import proglog.security.Subject;
import proglog.topics.v1.Roster;

/// Ann, bob and cy subscribe to one pattern, and each reads one partition of the topic log-a.
final class PatternsTest {

    private static final List<String> MEMBERS = List.of("ann", "bob", "cy");

    private final Set<String> denied = new HashSet<>(); // such as "ann logs/log-a"
    private final Authorizer acl =
            new Authorizer() {
                @Override
                public boolean permits(Subject subject, String object, Action action) {
                    return !denied.contains(subject.name() + " " + object);
                }

                @Override
                public long generation() {
                    return denied.size();
                }
            };
    private final Map<String, Set<PartitionKey>> reading = new HashMap<>();
    private final Set<PartitionKey> revoked = new HashSet<>();
    private TopicLayout topics = Heartbeats.topics(Map.of("log-a", 3));
    private EpochGroup group = new EpochGroup(Roster.getDefaultInstance(), 0);

    PatternsTest() {
        MEMBERS.forEach(id -> send(join(id).setInstanceId(id).setSubscribedTopicRegex("log-.*")));
        settle();
        revoked.clear();
    }

    private Patterns patterns(ConsumerGroupHeartbeatRequestData asked) {
        var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
        Caller caller = new Caller(new Subject(asked.memberId()), address, Optional.of(acl));
        return new Patterns(Optional.of(group), asked, caller, topics);
    }

    private void send(ConsumerGroupHeartbeatRequestData asked) {
        var heartbeat = new Heartbeat(asked, "client", "/host", patterns(asked).match());
        var response = group.heartbeat(heartbeat, topics, _ -> {}, 0);
        if (response.assignment() != null) {
            Set<PartitionKey> told = assigned(response);
            reading.getOrDefault(asked.memberId(), Set.of()).stream()
                    .filter(key -> !told.contains(key))
                    .forEach(revoked::add);
            reading.put(asked.memberId(), told);
        }
    }

    private void settle() {
        for (int round = 0; round < 4; round++) {
            for (EpochMember member : List.copyOf(group.members())) {
                send(
                        owning(
                                member.id(),
                                member.epoch,
                                reading.getOrDefault(member.id(), Set.of())));
            }
        }
        assertThat(group.state()).isEqualTo("Stable");
    }

    private List<String> topicsOf(String member) {
        return reading.getOrDefault(member, Set.of()).stream()
                .map(key -> topics.names().get(key.topic()))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aNewTopicTakesNoPartitionFromAnyMember(boolean hasCoordinatorMoved) {
        group = hasCoordinatorMoved ? new EpochGroup(group.roster(), 0) : group;
        topics = Heartbeats.topics(Map.of("log-a", 3, "log-b", 3, "other", 1));

        settle();

        assertThat(revoked).isEmpty();
        MEMBERS.forEach(id -> assertThat(topicsOf(id)).containsExactlyInAnyOrder("log-a", "log-b"));
    }

    @Test
    void theHeartbeatOfAMemberWithoutAPatternMatchesThoseOfTheOthers() {
        send(join("dan", "log-b"));
        topics = Heartbeats.topics(Map.of("log-a", 3, "log-b", 8));

        send(plain("dan", group.epoch()));

        assertThat(topicsOf("dan")).hasSizeBetween(2, 3);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aMemberIsNeverToldOfATopicThatItMayNotSee(boolean hasCoordinatorMoved) {
        group = hasCoordinatorMoved ? new EpochGroup(group.roster(), 0) : group;
        denied.add("bob logs/log-b");
        topics = Heartbeats.topics(Map.of("log-a", 3, "log-b", 2));

        for (int round = 0; round < 4; round++) {
            for (String id : MEMBERS) {
                send(owning(id, group.member(id, null).epoch, reading.getOrDefault(id, Set.of())));
                assertThat(topicsOf("bob")).doesNotContain("log-b");
            }
        }

        assertThat(reading.values().stream().flatMap(Set::stream)).hasSize(5);
    }

    @Test
    void aDenialTakesTheTopicOnlyFromItsPrincipal() {
        Set<PartitionKey> ofCy = reading.get("cy");
        denied.add("cy logs/log-a");

        settle();

        assertThat(revoked).isEqualTo(ofCy);
        assertThat(reading.values().stream().flatMap(Set::stream)).hasSize(3);
    }

    @Test
    void matchesNothingWhileNothingChanges() {
        assertThat(patterns(plain("ann", group.epoch())).match()).isEmpty();
    }

    @Test
    void aStaticMemberThatRestartsWithNamesLosesItsPattern() {
        send(plain("cy", Heartbeat.RESTARTS).setInstanceId("cy"));

        send(join("cy2", "other").setInstanceId("cy"));
        settle();

        assertThat(reading.get("cy2")).isEmpty();
    }
}
