package proglog.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import proglog.Bytes;

/// What a [RaftDriver] makes of snapshots, with a server that has them and with one that has not.
final class DriverSnapshotTest {

    private static final VoterSet VOTERS = VoterSet.of("a", "b");
    private static final Snapshot UP_TO_2 = new Snapshot(2, 1, VOTERS, Bytes.utf8("state"));
    private static final PersistentState NEW = PersistentState.initial(VOTERS);

    /// A server from before stage snapshots.
    private static class Idle implements RaftServer {

        @Override
        public void tick() {}

        @Override
        public void receive(Message message) {}

        @Override
        public boolean propose(LogEntry.Content content) {
            return false;
        }
    }

    /// Writes whatever it gets.
    private static final class Copying extends Idle implements RaftServer.WithSnapshots {

        private final Host host;

        Copying(Host host) {
            this.host = host;
        }

        @Override
        public void receive(Message message) {
            switch (message) {
                case AppendEntries request -> host.writeEntries(request.entries());
                case InstallSnapshot request -> host.writeSnapshot(request.snapshot());
                default -> {}
            }
        }

        @Override
        public void compact(long index, Bytes state) {}
    }

    @Test
    void namesTheStageIfTheDiskHasASnapshotAndTheServerHasNone() {
        var disk = new PersistentState(1, "", UP_TO_2, List.of());

        assertThatThrownBy(() -> start((_, _) -> new Idle(), disk))
                .hasMessageContainingAll("begin with a snapshot", "stage snapshots");
    }

    @Test
    void namesTheStageIfASnapshotArrivesAndTheServerHasNone() {
        RaftCore raft = start((_, _) -> new Idle(), NEW);

        assertThat(raft.takesSnapshots()).isFalse();
        assertThatThrownBy(() -> raft.receive(new InstallSnapshot(1, "b", UP_TO_2, 0)))
                .hasMessageContainingAll("b sends a snapshot", "stage send-snapshots");
    }

    @Test
    void storesAndAppliesTheEntriesOfASnapshotThatIsAPrefixOfTheLog() {
        RaftCore raft = start((_, host) -> new Copying(host), NEW);
        raft.receive(new AppendEntries(1, "b", 0, 0, entries(1, 3), 0, 0));
        raft.receive(new InstallSnapshot(1, "b", UP_TO_2, 0));

        Output output = raft.output();
        raft.stored(output);

        assertThat(output.snapshot()).isEmpty();
        assertThat(output.entries()).isEqualTo(entries(1, 3));
        assertThat(raft.output().committed()).isEqualTo(entries(1, 2));
        assertThat(raft.log().snapshot()).isEqualTo(UP_TO_2);
    }

    @Test
    void storesOnlyTheEntriesAfterASnapshotThatReplacesTheLog() {
        RaftCore raft = start((_, host) -> new Copying(host), NEW);
        raft.receive(new AppendEntries(1, "b", 0, 0, entries(1, 1), 0, 0));
        raft.receive(new InstallSnapshot(1, "b", UP_TO_2, 0));
        raft.receive(new AppendEntries(1, "b", 2, 1, entries(3, 3), 0, 0));

        Output output = raft.output();

        assertThat(output.snapshot()).contains(UP_TO_2);
        assertThat(output.entries()).isEqualTo(entries(3, 3));
    }

    private static RaftCore start(RaftServer.Factory factory, PersistentState disk) {
        return RaftDriver.of(factory)
                .start("a", disk, RaftConfig.DEFAULT, new SplittableRandom(0), 0);
    }

    private static List<LogEntry> entries(long first, long last) {
        return LongStream.rangeClosed(first, last)
                .mapToObj(index -> new LogEntry(index, 1, new LogEntry.Blank()))
                .toList();
    }
}
