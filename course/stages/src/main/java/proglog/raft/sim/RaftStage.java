package proglog.raft.sim;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import proglog.raft.RaftServer;

/// The stages of Raft from an empty class, each with the [Milestone] of the same name.
public enum RaftStage {
    ELECTIONS("8r", "one-election", 40),
    REPLICATION("8s", "one-append", 20),
    COMMIT("8l", "one-append", 40),
    NEW_LEADERS("8t", "up-to-date", 5),
    LOG_REPAIR("8m", "backing-up", 5),
    OLD_ENTRIES("8n", "figure-8", 150),
    CRASHES("8u", "vote-and-crash", 150),
    MEMBERSHIP("8v", "needed-newcomer", 150),
    RETURNING_VOTER("8o", "earlier-stay", 5),
    SNAPSHOTS("8w", "snapshot-and-crash", 5),
    SEND_SNAPSHOTS("8x", "far-behind", 150);

    private final String code;
    private final String example;
    private final int seeds;

    RaftStage(String code, String example, int seeds) {
        this.code = code;
        this.example = example;
        this.seeds = seeds;
    }

    /// The stage with this name or code.
    public static Optional<RaftStage> called(String word) {
        return Stream.of(values())
                .filter(stage -> stage.code.equals(word) || stage.toString().equals(word))
                .findFirst();
    }

    public Simulator simulator(RaftServer.Factory factory) {
        return Simulator.of(factory, Milestone.valueOf(name()));
    }

    /// The name of a run that shows what the stage adds.
    public String example() {
        return example;
    }

    /// How many random runs its check makes: few, where those are the runs of an earlier stage.
    public int seeds() {
        return seeds;
    }

    /// Its name in the lesson.
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
