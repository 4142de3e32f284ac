package proglog.raft;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/// What the reader's Raft can do after each of its stages. A scene calls only the methods of its
/// stage and of those before it. For one thread only.
public final class Scenes {

    private static final VoterSet VOTERS = VoterSet.of("a", "b", "c");
    private static final int MOST_ROUNDS = 20; // a wrong Raft may never come to an end

    private final List<String> lines = new ArrayList<>();

    private Scenes() {}

    /// The lines of the scene of `stage`, from `8a` to `8g`.
    public static List<String> of(String stage) {
        Scenes scene = new Scenes();
        switch (stage) {
            case "8a" -> scene.vote();
            case "8b" -> scene.elect();
            case "8c" -> scene.accept();
            case "8d" -> scene.mend();
            case "8e" -> scene.commit();
            case "8f" -> new ClusterScene(scene.lines).partition();
            case "8g" -> new ClusterScene(scene.lines).snapshot();
            default -> throw new IllegalArgumentException(stage + " is no stage of Raft");
        }
        return scene.lines;
    }

    private void vote() {
        ServerState b = server("b", 3, 1, 1, 2);
        lines.add("`b` is in term 3. The terms in its log: " + terms(b));
        for (RequestVote request :
                List.of(
                        new RequestVote(2, "c", 3, 2),
                        new RequestVote(3, "c", 9, 1),
                        new RequestVote(3, "a", 3, 2),
                        new RequestVote(3, "c", 4, 2),
                        new RequestVote(3, "a", 3, 2))) {
            new Follower(b).answer(request);
            lines.add(
                    "`%s` asks in term %s; its log ends at index %s with term %s. `b` says %s."
                            .formatted(
                                    request.candidateId(),
                                    request.term(),
                                    request.lastLogIndex(),
                                    request.lastLogTerm(),
                                    word(answer(b, RequestVote.Reply.class))));
        }
    }

    private void elect() {
        ServerState a = server("a", 2, 1, 2);
        Candidate candidate = new Candidate(a);
        lines.add("The terms in the logs: `a` has 1 2, `b` has 1 2 2, and `c` has 1.");
        candidate.startElection();
        lines.add(
                "`a` hears no leader, and starts an election in term %s."
                        .formatted(a.currentTerm()));
        for (OutgoingMessage sent : sentBy(a)) {
            Message reply = sent.message();
            if (reply instanceof RequestVote request) {
                long[] terms = sent.to().equals("b") ? new long[] {1, 2, 2} : new long[] {1};
                ServerState voter = server(sent.to(), request.term(), terms);
                new Follower(voter).answer(request);
                reply = answer(voter, RequestVote.Reply.class);
            }
            if (reply instanceof RequestVote.Reply vote) {
                String outcome = candidate.hasWon(vote) ? "`a` has won" : "`a` has not won yet";
                lines.add("`%s` says %s: %s.".formatted(vote.from(), word(vote), outcome));
            }
        }
    }

    private void accept() {
        ServerState b = server("b", 3, 1, 2, 2);
        lines.add("`a` leads term 3. The terms in `b`'s log: " + terms(b));
        var first = new AppendEntries(3, "a", 1, 1, entries(2, 3), 1, 1);
        accept(b, "`a` sends index 2, of term 3", first);
        accept(
                b,
                "`a` sends indexes 3 and 4",
                new AppendEntries(3, "a", 2, 3, entries(3, 3, 3), 2, 2));
        accept(b, "the first message comes again", first);
        accept(
                b,
                "`c`, which led term 2, sends index 2",
                new AppendEntries(2, "c", 1, 1, entries(2, 2), 1, 1));
    }

    private void accept(ServerState b, String what, AppendEntries request) {
        new Follower(b).accept(request);
        String answer = answer(b, AppendEntries.Reply.class).success() ? "accepts" : "refuses";
        lines.add(
                "%s: `b` %s. Its log: %s, committed up to index %s."
                        .formatted(what, answer, terms(b), b.commitIndex()));
    }

    private void mend() {
        ServerState a = server("a", 6, 1, 1, 1, 4, 4, 5, 5, 6, 6, 6);
        ServerState b = server("b", 6, 1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3);
        lines.add("The terms in the log of the leader `a`: " + terms(a));
        lines.add("The terms in the log of `b`:            " + terms(b));
        Leader leader = new Leader(a);
        leader.addFollower("b");
        leader.sendHeartbeats();
        for (int round = 0; round < MOST_ROUNDS && leader.matchIndex("b") < 10; round++) {
            AppendEntries request = answer(a, AppendEntries.class);
            new Follower(b).accept(request);
            AppendEntries.Reply reply = answer(b, AppendEntries.Reply.class);
            lines.add(
                    "`a` sends what follows index %s. `b` %s up to index %s."
                            .formatted(
                                    request.prevLogIndex(),
                                    reply.success()
                                            ? "accepts, and matches"
                                            : "rejects, and may match",
                                    reply.matchIndex()));
            receiveWithoutCommitting(leader, reply);
            leader.replicate();
        }
        lines.add("The terms in the log of `b`:            " + terms(b));
    }

    // Committing is the stage after this one.
    private static void receiveWithoutCommitting(Leader leader, AppendEntries.Reply reply) {
        try {
            leader.receive(reply);
        } catch (UnsupportedOperationException e) {
            // Earlier starters call that stage 8.11.
            if (!String.valueOf(e.getMessage()).matches(".* (8e|8\\.11)")) {
                throw e;
            }
        }
    }

    private void commit() {
        ServerState a = server("a", 4, 1, 2);
        Leader leader = new Leader(a);
        leader.startTerm();
        lines.add("`a` wins term 4, and appends a blank entry. The terms in its log: " + terms(a));
        for (AppendEntries.Reply reply :
                List.of(
                        answer(a, AppendEntries.Reply.class),
                        new AppendEntries.Reply(4, "b", true, 2, 1),
                        new AppendEntries.Reply(4, "c", true, 2, 2),
                        new AppendEntries.Reply(4, "b", true, 3, 3))) {
            leader.receive(reply);
            lines.add(
                    "`%s` has stored up to index %s. The commit index is %s."
                            .formatted(reply.from(), reply.matchIndex(), a.commitIndex()));
        }
    }

    private static ServerState server(String name, long term, long... logTerms) {
        var stored =
                new PersistentState(
                        term, ServerState.NOBODY, Snapshot.initial(VOTERS), entries(1, logTerms));
        var timer =
                new ElectionTimer(
                        RaftConfig.DEFAULT.electionTimeoutMillis(), new SplittableRandom(1), 0);
        return new ServerState(name, stored, RaftConfig.DEFAULT, timer);
    }

    private static List<LogEntry> entries(long first, long... terms) {
        List<LogEntry> entries = new ArrayList<>();
        for (long term : terms) {
            entries.add(new LogEntry(first + entries.size(), term, new LogEntry.Blank()));
        }
        return entries;
    }

    private static String terms(ServerState server) {
        return LongStream.rangeClosed(1, server.log().lastIndex())
                .mapToObj(index -> String.valueOf(server.log().termAt(index)))
                .collect(Collectors.joining(" "));
    }

    private static List<OutgoingMessage> sentBy(ServerState server) {
        List<OutgoingMessage> sent = new ArrayList<>(server.takeMessages());
        sent.addAll(server.takeMessagesOnceStored());
        return sent;
    }

    private static <M extends Message> M answer(ServerState server, Class<M> type) {
        return sentBy(server).stream()
                .map(OutgoingMessage::message)
                .filter(type::isInstance)
                .map(type::cast)
                .findFirst()
                .orElseThrow(() ->
                        new IllegalStateException(
                                "`%s` sends no %s; ./learn check 8 says more"
                                        .formatted(server.id(), type.getCanonicalName())));
    }

    private static String word(RequestVote.Reply reply) {
        return reply.voteGranted() ? "yes" : "no";
    }
}
