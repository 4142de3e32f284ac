package proglog.raft.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Bytes;
import proglog.Deadline;
import proglog.consensus.ClusterNode;
import proglog.consensus.Consensus;
import proglog.consensus.ConsensusConfig;
import proglog.consensus.StateMachine;
import proglog.course.Engines;
import proglog.raft.LogEntry;
import proglog.raft.Message;
import proglog.raft.RaftDriver;
import proglog.raft.RaftServer;
import proglog.raft.Snapshot;

/// What the real host does to a reader's Raft, the simulated one does too.
final class HostContractTest {

    /// The only voter of a cluster, which notes what its host tells it.
    private static final class Witness implements RaftServer.WithSnapshots {

        private record Compaction(long index, long applied) {}

        private final Start start;
        private final Host host;
        private final List<LogEntry.Content> proposed = new CopyOnWriteArrayList<>();
        private final List<Compaction> compactions = new CopyOnWriteArrayList<>();
        private final long term;
        private long lastIndex;
        private boolean leads;

        Witness(Start start, Host host) {
            this.start = start;
            this.host = host;
            this.term = start.term() + 1;
            this.lastIndex = start.snapshot().lastIncludedIndex() + start.log().size();
        }

        @Override
        public void tick() {
            if (!leads) {
                leads = true;
                host.writeTerm(term, start.id());
                start.log().forEach(host::apply);
                append(new LogEntry.Blank());
            }
        }

        @Override
        public void receive(Message message) {
            throw new IllegalStateException("the only server gets " + message);
        }

        @Override
        public boolean propose(LogEntry.Content content) {
            if (leads) {
                proposed.add(content);
                append(content);
            }
            return leads;
        }

        private void append(LogEntry.Content content) {
            var entry = new LogEntry(++lastIndex, term, content);
            host.writeEntries(List.of(entry));
            host.apply(entry);
        }

        @Override
        public void compact(long index, Bytes state) {
            compactions.add(new Compaction(index, lastIndex));
            host.writeSnapshot(new Snapshot(index, term, start.snapshot().voters(), state));
        }
    }

    abstract static class Contract {

        private final List<Witness> lives = new CopyOnWriteArrayList<>();

        /// Starts the server, or stops it and starts it again. Returns when it leads.
        abstract void start() throws Exception;

        abstract void append() throws Exception;

        abstract void read() throws Exception;

        abstract void snapshot() throws Exception;

        final RaftServer witness(RaftServer.Start start, RaftServer.Host host) {
            lives.add(new Witness(start, host));
            return lives.getLast();
        }

        @Test
        void compactsBehindWhatIsAppliedAndRestartsFromALaterSnapshot() throws Exception {
            start();
            for (int i = 0; i < 2; i++) {
                append();
                snapshot();
            }
            append();
            assertThat(lives.getLast().compactions).containsExactly(new Witness.Compaction(2, 3));

            start();

            RaftServer.Start again = lives.getLast().start;
            assertThat(again.snapshot().lastIncludedIndex()).isEqualTo(3);
            assertThat(again.log())
                    .isUnmodifiable()
                    .extracting(LogEntry::index)
                    .containsExactly(4L);
            assertThat(again.term()).isEqualTo(1);
            assertThat(again.votedFor()).isEqualTo(again.id()).isNotSameAs(again.id());
            assertThat(again.founders().getFirst()).isEqualTo(again.id()).isNotSameAs(again.id());
        }

        @Test
        void beginsWithASnapshotThatHasDataAndProposesABlankForARead() throws Exception {
            start();
            read();

            Witness server = lives.getLast();
            assertThat(server.start.snapshot().lastIncludedIndex()).isZero();
            assertThat(server.start.snapshot().data().length()).isPositive();
            assertThat(server.start.maxEntries()).isEqualTo(32);
            assertThat(server.proposed).containsOnly(new LogEntry.Blank());
        }
    }

    @Nested
    final class Simulated extends Contract {

        private final Subject subject =
                new Subject(RaftDriver.of(this::witness), Milestone.SEND_SNAPSHOTS, true);
        private final SimulatedCluster cluster =
                new SimulatedCluster(new Setup(subject, 0, List.of("a"), 1, false, 1000, true));

        private void perform(ClusterStep step) {
            cluster.perform(new TimedStep(0, step));
        }

        @Override
        void start() {
            perform(new ClusterStep.Crash("a", 0));
            perform(new ClusterStep.Restart("a"));
            perform(new ClusterStep.Wake("a"));
        }

        @Override
        void append() {
            perform(new ClusterStep.Append("a"));
        }

        @Override
        void read() {
            perform(new ClusterStep.Read("a"));
        }

        @Override
        void snapshot() {
            boolean isFirst = cluster.server("a").disk().snapshot().lastIncludedIndex() == 0;
            perform(isFirst ? new ClusterStep.SaveState("a") : new ClusterStep.TakeSnapshot("a"));
        }
    }

    private static final class Stateless implements StateMachine<Long> {

        @Override
        public Long apply(long index, Bytes command) {
            return index;
        }

        @Override
        public void snapshot(OutputStream target) {}

        @Override
        public void restore(InputStream source) {}
    }

    @Nested
    final class Real extends Contract {

        private final List<ClusterNode> founders = Engines.localNodes("a");
        private final List<Consensus<Long>> nodes = new ArrayList<>();
        @TempDir private Path folder;

        @AfterEach
        void stop() {
            nodes.forEach(Consensus::close);
            nodes.clear();
        }

        @Override
        void start() throws IOException {
            stop();
            var config =
                    ConsensusConfig.of(founders.getFirst(), folder.resolve("a"))
                            .withFounders(founders);
            Path certs = Engines.certificates(folder.resolve("certs"));
            nodes.add(Engines.start(this::witness, config, certs, new Stateless()));
            assertThat(
                            Deadline.after(Duration.ofMinutes(1))
                                    .poll(
                                            Duration.ofMillis(10),
                                            () -> nodes.getLast().leadership().isSelf()))
                    .isTrue();
        }

        @Override
        void append() throws Exception {
            nodes.getLast().propose(nodes.getLast().leadership().term(), Bytes.utf8("x")).get();
        }

        @Override
        void read() throws Exception {
            nodes.getLast().barrier().get();
        }

        @Override
        void snapshot() throws Exception {
            nodes.getLast().snapshot().get();
        }
    }
}
