package proglog.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A reader finds each rule of the paper's figure 2 by its words.
final class Figure2Test {

    private static final Path SOURCES = Path.of("../ch08-consensus/src/main/java/proglog/raft");

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    Follower    | Reply false if term < currentTerm
                    Follower    | If votedFor is null or candidateId, and candidate's log is at least as up-to-date as receiver's log, grant vote
                    Follower    | Reply false if log doesn't contain an entry at prevLogIndex whose term matches prevLogTerm
                    Follower    | If an existing entry conflicts with a new one (same index but different terms), delete the existing entry and all that follow it
                    Follower    | Append any new entries not already in the log
                    Follower    | If leaderCommit > commitIndex, set commitIndex = min(leaderCommit, index of last new entry)
                    Raft        | If commitIndex > lastApplied: increment lastApplied, apply log[lastApplied] to state machine
                    ServerRules | If RPC request or response contains term T > currentTerm: set currentTerm = T, convert to follower
                    Follower    | Responds to RPCs from candidates and leaders
                    ServerRules | If election timeout elapses without receiving AppendEntries RPC from current leader or granting vote to candidate: convert to candidate
                    Candidate   | On conversion to candidate, start election
                    Candidate   | Increment currentTerm
                    Candidate   | Vote for self
                    Candidate   | Reset election timer
                    Candidate   | Send RequestVote RPCs to all other servers
                    Candidate   | If votes received from majority of servers: become leader
                    ServerRules | If AppendEntries RPC received from new leader: convert to follower
                    ServerRules | If election timeout elapses: start new election
                    Leader      | Upon election: send initial empty AppendEntries RPCs (heartbeat) to each server
                    Leader      | Repeat during idle periods to prevent election timeouts
                    Leader      | If command received from client: append entry to local log, respond after entry applied to state machine
                    Leader      | If last log index ≥ nextIndex for a follower: send AppendEntries RPC with log entries starting at nextIndex
                    Leader      | If successful: update nextIndex and matchIndex for follower
                    Leader      | If AppendEntries fails because of log inconsistency: decrement nextIndex and retry
                    Leader      | If there exists an N such that N > commitIndex, a majority of matchIndex[i] ≥ N, and log[N].term == currentTerm: set commitIndex = N
                    """)
    void aRuleStandsBesideItsCode(String type, String rule) throws IOException {
        String source = Files.readString(SOURCES.resolve(type + ".java"));

        assertThat(words(source)).contains(words(rule));
    }

    private static String words(String text) {
        return text.replaceAll("//+", " ").replaceAll("\\s+", " ").toLowerCase(Locale.ROOT);
    }
}
