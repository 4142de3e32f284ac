package proglog.consensus;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import proglog.Bytes;
import proglog.OffsetRange;
import proglog.storage.SegmentedLogConfig;

/// Puts a [LogExtension] between a log and its engine. Thread-safe.
///
/// Every proposal passes here, so the extension admits positions as well as batches.
record ExtendedEngine(Engine engine, LogExtension extension) implements Engine {

    /// The records in the log of `engine`, with or without an extension.
    static AppliedRecords recordsOf(Engine engine) {
        return engine instanceof ExtendedEngine extended
                ? extended.extension.records(new RaftLogReader(Optional.of(extended.extension)))
                : new RaftLogReader();
    }

    /// `config` with the clock of the extension of `engine`, if it has one.
    static ReplicatedLogConfig configOf(Engine engine, ReplicatedLogConfig config) {
        return engine instanceof ExtendedEngine extended
                ? config.withClock(extended.extension.clock(config.clock()))
                : config;
    }

    @Override
    @SuppressWarnings("unchecked") // the result of a log's command is a range
    public <R> Consensus<R> start(StateMachine<R> machine) throws IOException {
        Consensus<OffsetRange> raft =
                engine.start(extension.beside((StateMachine<OffsetRange>) machine));
        extension.started(raft);
        return (Consensus<R>) new Admitting(raft, extension);
    }

    @Override
    public boolean keepsOrder() {
        return engine.keepsOrder();
    }

    @Override
    public boolean lendsLog() {
        return engine.lendsLog();
    }

    @Override
    public SegmentedLogConfig copies() {
        return engine.copies();
    }

    private record Admitting(Consensus<OffsetRange> raft, LogExtension extension)
            implements Consensus<OffsetRange> {

        @Override
        public CompletableFuture<OffsetRange> propose(long term, Bytes command) {
            return extension.admit(term, command, admitted -> raft.propose(term, admitted));
        }

        @Override
        public CompletableFuture<Void> barrier() {
            return raft.barrier();
        }

        @Override
        public Leadership leadership() {
            return raft.leadership();
        }

        @Override
        public Registration listen(Consumer<Leadership> listener) {
            return raft.listen(listener);
        }

        @Override
        public Registration watchNodes(Runnable listener) {
            return raft.watchNodes(listener);
        }

        @Override
        public ClusterNode awaitLeader(Duration timeout) {
            return raft.awaitLeader(timeout);
        }

        @Override
        public List<ClusterNode> nodes() {
            return raft.nodes();
        }

        @Override
        public boolean hasVote(ClusterNode node) {
            return raft.hasVote(node);
        }

        @Override
        public CompletableFuture<Void> addVoter(ClusterNode node) {
            return raft.addVoter(node);
        }

        @Override
        public CompletableFuture<Void> removeVoter(String name) {
            return raft.removeVoter(name);
        }

        @Override
        public CompletableFuture<Void> transferLeadership(String name) {
            return raft.transferLeadership(name);
        }

        @Override
        public CompletableFuture<Void> snapshot() {
            return raft.snapshot();
        }

        @Override
        public ConsensusStats stats() {
            return raft.stats();
        }

        @Override
        public CompletableFuture<String> failure() {
            return raft.failure();
        }

        @Override
        public Optional<String> obstacle() {
            return raft.obstacle().or(extension::obstacle);
        }

        @Override
        public Optional<CommandLog> commands() {
            return raft.commands();
        }

        @Override
        public void close() {
            raft.close();
        }
    }
}
