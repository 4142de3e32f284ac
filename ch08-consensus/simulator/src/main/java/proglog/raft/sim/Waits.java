package proglog.raft.sim;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import proglog.raft.AppendEntries;
import proglog.raft.InstallSnapshot;
import proglog.raft.Message;
import proglog.raft.RaftRole;
import proglog.raft.RequestVote;

/// Says which server waits for what, at the end of a run that makes no progress. It judges by what
/// has arrived, been written and been applied, so it fits any design. Not thread-safe.
final class Waits {

    private final Map<String, ServerView> servers = new HashMap<>();
    private final Map<String, List<Message>> arrived = new HashMap<>(); // by receiver, in order

    private final boolean mustCommit;

    private Waits(List<ServerView> end, List<TimedStep> steps, Milestone scope) {
        this.mustCommit = scope.includes(Milestone.COMMIT);
        end.forEach(server -> servers.put(server.name(), server));
        for (TimedStep timed : steps) {
            if (timed.step() instanceof ClusterStep.Deliver(String to, Message message)) {
                arrived.computeIfAbsent(to, _ -> new ArrayList<>()).add(message);
            }
        }
    }

    /// Some sentences about each server, which stands as in `end` after the `steps`.
    static List<String> of(List<ServerView> end, List<TimedStep> steps, Milestone scope) {
        Waits waits = new Waits(end, steps, scope);
        return end.stream().flatMap(waits::of).toList();
    }

    private Stream<String> of(ServerView server) {
        return switch (server.role()) {
            case LEADER -> leader(server);
            case CANDIDATE, PRE_CANDIDATE -> Stream.of(candidate(server));
            case FOLLOWER -> follower(server).stream();
        };
    }

    private Stream<String> leader(ServerView leader) {
        List<String> behind =
                others(leader)
                        .filter(one -> acknowledged(leader, one) < leader.lastIndex())
                        .toList();
        String leads = Sentence.of("%s leads term %s", leader.name(), leader.term());
        String head;
        if (!mustCommit) {
            head = leads + ".";
        } else if (leader.commitIndex() == leader.lastIndex()) {
            head = Sentence.of("%s, and has committed its whole log.", leads);
        } else if (2 * behind.size() < leader.voters().size()) {
            head =
                    Sentence.of(
                            "%s, and waits for no one: a majority has acknowledged index %s. Yet it"
                                    + " has committed only up to index %s.",
                            leads, leader.lastIndex(), leader.commitIndex());
        } else {
            head =
                    Sentence.of(
                            "%s, and waits for a majority to commit index %s.",
                            leads, leader.lastIndex());
        }
        return Stream.concat(Stream.of(head), behind.stream().map(one -> lag(leader, one)));
    }

    private String lag(ServerView leader, String follower) {
        long acknowledged = acknowledged(leader, follower);
        return Sentence.of(
                "%s waits for %s to acknowledge index %s. %s",
                leader.name(),
                follower,
                acknowledged + 1,
                last(leader.name(), follower, leader.term(), AppendEntries.Reply.class)
                        .map(reply ->
                                Sentence.of(
                                        "The last reply %s, with matchIndex %s.",
                                        reply.success() ? "accepts" : "rejects",
                                        reply.matchIndex()))
                        .orElse("No reply to an AppendEntries has come."));
    }

    private long acknowledged(ServerView leader, String follower) {
        return all(leader.name(), follower, leader.term(), AppendEntries.Reply.class)
                .filter(AppendEntries.Reply::success)
                .mapToLong(AppendEntries.Reply::matchIndex)
                .max()
                .orElse(0);
    }

    private String candidate(ServerView candidate) {
        List<String> missing = others(candidate).filter(one -> !hasVoted(one, candidate)).toList();
        String runs =
                Sentence.of("%s is a candidate in term %s", candidate.name(), candidate.term());
        if (candidate.role() == RaftRole.PRE_CANDIDATE) {
            return Sentence.of(
                    "%s hears no leader, and waits for the pre-votes of a majority of %s.",
                    candidate.name(), candidate.voters());
        }
        if (2 * missing.size() < candidate.voters().size()) {
            return runs + ", and waits for no one: it has the votes of a majority.";
        }
        List<String> reasons = missing.stream().map(one -> reason(one, candidate)).toList();
        return Sentence.of(
                "%s, and waits for the vote of %s.", runs, String.join(", or of ", reasons));
    }

    private boolean hasVoted(String voter, ServerView candidate) {
        return all(candidate.name(), voter, candidate.term(), RequestVote.Reply.class)
                .anyMatch(RequestVote.Reply::voteGranted);
    }

    private String reason(String name, ServerView candidate) {
        ServerView voter = servers.get(name);
        if (voter == null
                || last(name, candidate.name(), candidate.term(), RequestVote.class).isEmpty()) {
            return Sentence.of("%s, which has no request", name);
        }
        if (voter.term() != candidate.term()) {
            return Sentence.of("%s, which is in term %s", name, voter.term());
        }
        return voter.votedFor().isEmpty()
                ? Sentence.of("%s, which has voted for no one", name)
                : Sentence.of(
                        "%s, which has voted for %s",
                        name, voter.votedFor().equals(name) ? "itself" : voter.votedFor());
    }

    // Nothing about a server that is no voter, and has nothing to wait for.
    private Optional<String> follower(ServerView follower) {
        Optional<ServerView> leader =
                servers.values().stream()
                        .filter(one -> one.leads() && one.term() >= follower.term())
                        .findFirst();
        if (!leader.orElse(follower).voters().contains(follower.name())) {
            return Optional.empty();
        }
        return Optional.of(
                Sentence.of("%s ", follower.name())
                        + leader.map(one -> follows(follower, one))
                                .orElse(
                                        Sentence.of(
                                                "waits for a leader of term %s.",
                                                follower.term())));
    }

    private String follows(ServerView follower, ServerView leader) {
        Optional<Message.Request> last =
                last(follower.name(), leader.name(), leader.term(), Message.Request.class);
        long same = follower.sameAs(leader);
        if (last.isEmpty()) {
            return Sentence.of("waits to hear from %s, the leader.", leader.name());
        }
        if (same < leader.lastIndex()) {
            return Sentence.of(
                    "waits for the entry at index %s. The last request from %s has %s.",
                    same + 1, leader.name(), content(last.get()));
        }
        if (!mustCommit) {
            return Sentence.of("has all entries of %s.", leader.name());
        }
        if (follower.commitIndex() == leader.lastIndex()) {
            return Sentence.of("has applied all entries of %s.", leader.name());
        }
        return last.get() instanceof AppendEntries request
                        && request.leaderCommit() > follower.commitIndex()
                ? Sentence.of(
                        "has applied only up to index %s. The last request from %s has %s, and"
                                + " leaderCommit %s.",
                        follower.commitIndex(),
                        leader.name(),
                        content(request),
                        request.leaderCommit())
                : Sentence.of(
                        "has all entries, and waits for a commit index above %s from %s.",
                        follower.commitIndex(), leader.name());
    }

    private static String content(Message.Request last) {
        return switch (last) {
            case AppendEntries request ->
                    Sentence.of(
                            "%s after index %s of term %s",
                            switch (request.entries().size()) {
                                case 0 -> "no entries";
                                case 1 -> "one entry";
                                default -> request.entries().size() + " entries";
                            },
                            request.prevLogIndex(),
                            request.prevLogTerm());
            case InstallSnapshot request ->
                    Sentence.of(
                            "the bytes from %s on of a snapshot up to index %s",
                            request.offset(), request.lastIncludedIndex());
            default -> "no entries";
        };
    }

    private static Stream<String> others(ServerView server) {
        return server.voters().stream().filter(voter -> !voter.equals(server.name()));
    }

    private <T extends Message> Optional<T> last(String to, String from, long term, Class<T> type) {
        return all(to, from, term, type).reduce((_, later) -> later);
    }

    private <T extends Message> Stream<T> all(String to, String from, long term, Class<T> type) {
        return arrived.getOrDefault(to, List.of()).stream()
                .filter(one ->
                        type.isInstance(one) && one.from().equals(from) && one.term() == term)
                .map(type::cast);
    }
}
