package proglog.raft.sim;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import proglog.raft.OutgoingMessage;

/// The situations that the lesson draws, each played by the real servers of a [Race]. Not
/// thread-safe.
final class Plays {

    private static final int MOST_HEARTBEATS = 30; // until an entry is committed

    private final Race race;

    private Plays(Race race) {
        this.race = race;
    }

    /// The plays of the subject's scope, by name.
    static Map<String, Script> of(Subject subject) {
        Map<String, Script> all = new LinkedHashMap<>();
        switch (subject.scope()) {
            case ELECTIONS -> all.put("one-election", play(subject, 3, 3, Plays::elect));
            case REPLICATION, COMMIT ->
                    all.put("one-append", play(subject, 3, 3, Plays::appendOnce));
            case LOG_REPAIR -> all.put("backing-up", play(subject, 3, 3, Plays::backUp));
            case OLD_ENTRIES -> all.put("single-voter", play(subject, 1, 1, Plays::appendOnce));
            case MEMBERSHIP -> {
                all.put("needed-newcomer", play(subject, 2, 1, Plays::needNewcomer));
                all.put("removed-voter", play(subject, 3, 3, Plays::remove));
            }
            case RETURNING_VOTER -> {
                all.put("empty-disk", play(subject, 3, 3, Plays::returnEmpty));
                all.put("earlier-stay", play(subject, 3, 3, Plays::returnOnce));
                all.put("third-stay", play(subject, 3, 3, Plays::returnTwice));
            }
            case SNAPSHOTS -> all.put("leaders-snapshot", play(subject, 1, 1, Plays::compactAlone));
            case SEND_SNAPSHOTS -> {
                all.put("far-behind", play(subject, 3, 3, Plays::fallBehindASnapshot));
                all.put("empty-disk", play(subject, 3, 3, Plays::returnEmpty));
                all.put("return-to-a-snapshot", play(subject, 3, 3, Plays::returnToASnapshot));
            }
            case NEW_LEADERS, CRASHES -> {}
        }
        return all;
    }

    private static Script play(Subject subject, int servers, int voters, Consumer<Plays> steps) {
        return Race.calm(subject, servers, voters, race -> steps.accept(new Plays(race)));
    }

    private void elect() {
        race.settle("a");
    }

    private void appendOnce() {
        elect();
        append("a", 1);
        race.settle("a");
    }

    private void append(String leader, int values) {
        for (int i = 0; i < values; i++) {
            race.append(leader, 1);
            race.deliverRound();
            race.deliverRound();
        }
    }

    // a keeps two entries to itself. c, the leader after the next, has three others there.
    private void backUp() {
        elect();
        race.cutOff("a");
        append("a", 2);
        race.settle("b");
        append("b", 3);
        race.settle("b");
        race.cutOff("b");
        race.settle("c");
        race.settle("c");
    }

    // After its restart, a needs the vote of b, which has never heard of the cluster.
    private void needNewcomer() {
        elect();
        commitOn("a");
        race.cutOff("b");
        race.perform(new ClusterStep.AddVoter("a", "b"));
        race.deliverRound();
        restart();
        race.cutOff("");
        elect();
    }

    private void remove() {
        elect();
        commitOn("a");
        race.perform(new ClusterStep.RemoveVoter("a", "c"));
        commitOn("a");
        race.settle("a");
    }

    private void returnEmpty() {
        elect();
        if (removeAndEmpty()) {
            race.lastFrom("c").ifPresent(race::deliver); // was on its way at the removal
            race.perform(new ClusterStep.AddVoter("a", "c"));
            race.settle("a");
        }
    }

    private void returnOnce() {
        elect();
        append("a", 2);
        returnAmongLateReplies();
    }

    private void returnTwice() {
        returnEmpty();
        returnAmongLateReplies();
    }

    // The last reply of c comes again: while c is no voter, when it is one again, and when the
    // leader has already heard of the empty disk.
    private void returnAmongLateReplies() {
        if (removeAndEmpty()) {
            Optional<OutgoingMessage> late = race.lastFrom("c");
            late.ifPresent(race::deliver);
            race.perform(new ClusterStep.AddVoter("a", "c"));
            late.ifPresent(race::deliver);
            race.deliverRound();
            race.deliverRound();
            late.ifPresent(race::deliver);
            race.settle("a");
            race.settle("a");
        }
    }

    /// Returns whether c has an empty disk now. That is safe only when its removal is committed.
    private boolean removeAndEmpty() {
        commitOn("a", "c");
        race.perform(new ClusterStep.RemoveVoter("a", "c"));
        race.deliverRound();
        race.deliverRound();
        commitOn("a");
        boolean isRemoved = hasCommittedAll("a") && !race.raft("a").log().voters().contains("c");
        if (isRemoved) {
            race.perform(new ClusterStep.ReplaceDisk("c"));
        }
        return isRemoved;
    }

    private void compactAlone() {
        elect();
        appendAndCompact();
        appendAndCompact();
        restart();
        elect();
    }

    private void fallBehindASnapshot() {
        elect();
        race.cutOff("c");
        appendAndCompact();
        append("a", 1);
        race.cutOff("");
        race.settle("a");
    }

    private void returnToASnapshot() {
        elect();
        appendAndCompact();
        append("a", 2);
        returnEmpty();
    }

    private void appendAndCompact() {
        append("a", 2);
        commitOn("a");
        race.perform(new ClusterStep.TakeSnapshot("a"));
    }

    private void restart() {
        race.perform(new ClusterStep.Crash("a", 0));
        race.perform(new ClusterStep.Restart("a"));
    }

    /// Lets a send heartbeats until these servers have committed its whole log.
    private void commitOn(String... servers) {
        for (int i = 0;
                i < MOST_HEARTBEATS && !Stream.of(servers).allMatch(this::hasCommittedAll);
                i++) {
            race.settle("a");
        }
    }

    private boolean hasCommittedAll(String server) {
        return race.raft(server).commitIndex() == race.raft("a").log().lastIndex();
    }
}
