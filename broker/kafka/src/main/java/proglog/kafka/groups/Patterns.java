package proglog.kafka.groups;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import proglog.kafka.protocol.Caller;
import proglog.kafka.protocol.ClientPattern;
import proglog.security.Authorizer;
import proglog.security.Subject;

/// The patterns of an [EpochGroup] that one heartbeat has to match. After a change of topics or of
/// the ACL, those are the patterns of all members, so that the group gets one new target. Each
/// member gets only the topics that its own principal may see.
///
/// Matching may take long, so [#match] uses nothing of the group, and needs no lock.
final class Patterns {

    /// Everything on which the topics of a member's pattern depend.
    ///
    /// @param subject empty until this coordinator has heard from the member
    /// @param rules the generation of the ACL
    record Search(String pattern, TopicLayout topics, Optional<Subject> subject, long rules) {

        Search(String pattern, TopicLayout topics, Optional<Caller> caller) {
            this(
                    pattern,
                    topics,
                    caller.map(Caller::subject),
                    caller.flatMap(Caller::rules).map(Authorizer::generation).orElse(0L));
        }
    }

    /// @param topics the names that `search` has found, and that `caller` may see
    record Matches(Search search, Optional<Caller> caller, List<String> topics) {}

    private record Due(Search search, Optional<Caller> caller, Predicate<String> sees) {}

    private final Map<String, Due> due = new HashMap<>(); // by member id
    private final String sender;

    /// Finds the searches that are due when `caller` sends `request` to `group`.
    Patterns(
            Optional<EpochGroup> group,
            ConsumerGroupHeartbeatRequestData request,
            Caller caller,
            TopicLayout topics) {
        sender = request.memberId();
        Optional<EpochMember> member =
                group.flatMap(one -> one.find(sender))
                        .filter(_ -> request.memberEpoch() != Heartbeat.JOINS);
        String pattern =
                Objects.requireNonNullElse(
                        request.subscribedTopicRegex(),
                        member.map(one -> one.profile.getPattern()).orElse(""));
        Search search = new Search(pattern, topics, Optional.of(caller));
        if (request.memberEpoch() < Heartbeat.JOINS
                || member.filter(one -> one.hasSearched(search)).isPresent()) {
            return;
        }
        group.ifPresent(one -> addAll(one, caller, topics));
        due.put(sender, new Due(search, Optional.of(caller), caller::sees));
    }

    private void addAll(EpochGroup group, Caller sending, TopicLayout topics) {
        Collection<EpochMember> all = group.members();
        Set<String> subscribed =
                all.stream().anyMatch(Patterns::isUnheard) ? group.subscribed() : Set.of();
        for (EpochMember member : all) {
            Search search = new Search(member.profile.getPattern(), topics, member.caller);
            if (search.pattern().isEmpty() || member.hasSearched(search)) {
                continue;
            }
            Predicate<String> sees =
                    isUnheard(member)
                            ? presumed(member, subscribed, sending)
                            : member.caller.orElseThrow()::sees;
            due.put(member.id(), new Due(search, member.caller, sees));
        }
    }

    private static boolean isUnheard(EpochMember member) {
        return member.caller.isEmpty() && !member.profile.getPattern().isEmpty();
    }

    // A new coordinator does not know a member's principal. That member keeps its topics, and is
    // presumed to see the new ones that the sender sees. This only shapes the target: a member gets
    // partitions at its own heartbeat, which first matches with its own permissions.
    private static Predicate<String> presumed(
            EpochMember member, Set<String> subscribed, Caller sending) {
        Set<String> before = Set.copyOf(member.profile.getMatchedList());
        return topic ->
                before.contains(topic) || (!subscribed.contains(topic) && sending.sees(topic));
    }

    /// Whether the matches would be those of other topics than `present`.
    boolean areStale(TopicLayout present) {
        return due.values().stream()
                .limit(1)
                .anyMatch(one -> !one.search().topics().equals(present));
    }

    /// The matches by member id. Throws if the sender's pattern is invalid.
    Map<String, Matches> match() {
        Map<String, List<String>> byPattern = new HashMap<>(Map.of("", List.of()));
        Map<String, Matches> all = new HashMap<>();
        due.forEach((id, one) -> {
            try {
                List<String> names =
                        byPattern.computeIfAbsent(one.search().pattern(), _ -> names(one.search()));
                all.put(
                        id,
                        new Matches(
                                one.search(),
                                one.caller(),
                                names.stream().filter(one.sees()).toList()));
            } catch (ApiException invalid) {
                if (id.equals(sender)) { // another member gets this at its own heartbeat
                    throw invalid;
                }
            }
        });
        return all;
    }

    private static List<String> names(Search search) {
        return search.topics().byName().keySet().stream()
                .filter(ClientPattern.compile(search.pattern())::matches)
                .sorted()
                .toList();
    }
}
