package proglog.raft.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static proglog.raft.RaftRole.CANDIDATE;
import static proglog.raft.RaftRole.FOLLOWER;
import static proglog.raft.RaftRole.LEADER;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import proglog.raft.AppendEntries;
import proglog.raft.LogEntry;
import proglog.raft.Message;
import proglog.raft.RaftRole;
import proglog.raft.RequestVote;

/// A story ends with where the logs differ, and with who waits for what.
final class EndingTest {

    /// In term 2, with entries of term 1 up to index `old`, and of term 2 up to index `last`.
    private static ServerView server(String name, RaftRole role, long commit, long old, long last) {
        List<LogEntry> log =
                LongStream.rangeClosed(1, last)
                        .mapToObj(i -> new LogEntry(i, i <= old ? 1 : 2, new LogEntry.Blank()))
                        .toList();
        return new ServerView(
                name, true, role, 2, name, commit, last, 0, log, List.of("a", "b", "c"));
    }

    private static TimedStep gets(String server, Message message) {
        return new TimedStep(0, new ClusterStep.Deliver(server, message));
    }

    @Test
    void showsLongLogsAroundTheirDifference() {
        var table =
                new LogTable(
                        List.of(
                                server("a", LEADER, 0, 99, 300),
                                server("b", FOLLOWER, 0, 200, 200)));

        assertThat(table.draw().lines().skip(1))
                .containsExactly(
                        "The logs in the end differ from index 100 on. Their entries, as"
                                + " value/term:",
                        "             index        99       100      101      102      …  200     "
                                + " …  300",
                        "  a  term 2  committed 0  blank/1  blank/2  blank/2  blank/2  …  blank/2 "
                                + " …  blank/2",
                        "  b  term 2  committed 0  blank/1  blank/1  blank/1  blank/1  …  blank/1");
    }

    @Test
    void showsOnlyTheEndOfEqualLogs() {
        var table =
                new LogTable(
                        List.of(server("a", LEADER, 0, 9, 300), server("b", FOLLOWER, 0, 9, 300)));

        assertThat(table.draw()).contains("are equal", "300").doesNotContain("299");
    }

    @Test
    void saysWhatALeaderAndItsFollowersWaitFor() {
        List<ServerView> end =
                List.of(
                        server("a", LEADER, 3, 0, 9),
                        server("b", FOLLOWER, 3, 0, 9),
                        server("c", FOLLOWER, 3, 0, 4));
        List<TimedStep> steps =
                List.of(
                        gets("b", new AppendEntries(2, "a", 9, 2, List.of(), 3, 0)),
                        gets("a", new AppendEntries.Reply(2, "b", true, 9, 0)),
                        gets("a", new AppendEntries.Reply(2, "c", true, 4, 0)),
                        gets("c", new AppendEntries(2, "a", 9, 2, List.of(), 3, 0)),
                        gets("a", new AppendEntries.Reply(2, "c", false, 4, 0)));

        assertThat(Waits.of(end, steps, Milestone.COMMIT))
                .containsExactly(
                        "`a` leads term 2, and waits for no one: a majority has acknowledged index"
                                + " 9. Yet it has committed only up to index 3.",
                        "`a` waits for `c` to acknowledge index 5. The last reply rejects, with"
                                + " matchIndex 4.",
                        "`b` has all entries, and waits for a commit index above 3 from `a`.",
                        "`c` waits for the entry at index 5. The last request from `a` has no"
                                + " entries after index 9 of term 2.");
    }

    @Test
    void saysWhoseVotesACandidateWaitsFor() {
        List<ServerView> end =
                List.of(
                        server("a", CANDIDATE, 0, 0, 0),
                        server("b", CANDIDATE, 0, 0, 0),
                        server("c", FOLLOWER, 0, 0, 0));

        assertThat(
                        Waits.of(
                                end,
                                List.of(gets("b", new RequestVote(2, "a", 0, 0))),
                                Milestone.COMMIT))
                .contains(
                        "`a` is a candidate in term 2, and waits for the vote of `b`, which has"
                                + " voted for itself, or of `c`, which has no request.",
                        "`c` waits for a leader of term 2.");
    }
}
