package proglog.topics.catalogue;

import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import proglog.Bytes;
import proglog.OffsetRange;
import proglog.consensus.Consensus;
import proglog.consensus.LogExtension;
import proglog.consensus.PositionCommand;
import proglog.consensus.StateMachine;
import proglog.consensus.jraft.JRaftGroups;
import proglog.storage.ExpiryClock;

/// What the default log replicates beside its records: the [Catalogue]. Thread-safe.
public record DefaultLogState(Catalogue catalogue, DiskAdmission disk, ExpiryClock clock)
        implements LogExtension {

    @Override
    public boolean owns(byte kind) {
        return kind == CommandKind.CATALOGUE
                || kind == CommandKind.REGISTRY
                || kind == CommandKind.DENIALS
                || kind == CommandKind.ALLOCATED_IDS
                || kind == CommandKind.MARKER_OFFSETS;
    }

    // A node that has repaired its files starts its engine again.
    @Override
    public StateMachine<OffsetRange> beside(StateMachine<OffsetRange> log) {
        catalogue.clear();
        return LogExtension.super.beside(log);
    }

    @Override
    public void started(Consensus<?> engine) {
        disk.started(engine);
        JRaftGroups.useClock(engine, clock);
    }

    @Override
    public InstantSource clock(InstantSource own) {
        return clock;
    }

    // A change of the catalogue always passes: it may be the one that frees the disk. So does the
    // deletion of a position, as in a partition.
    @Override
    public CompletableFuture<OffsetRange> admit(
            long term, Bytes command, Function<Bytes, CompletableFuture<OffsetRange>> propose) {
        return (!command.isEmpty() && owns(command.byteAt(0))) || PositionCommand.deletes(command)
                ? propose.apply(command)
                : disk.admit(command.length(), true, () -> propose.apply(command));
    }

    @Override
    public Optional<String> obstacle() {
        return disk.obstacle();
    }

    @Override
    public Duration ageLimit(Duration age, long endMillis) {
        return catalogue.ageClock().limit(age, endMillis, clock.reached().toEpochMilli());
    }

    @Override
    public void apply(long index, Bytes command) {
        catalogue.apply(index, CommandKind.content(command));
    }

    @Override
    public SortedMap<Byte, byte[]> snapshot() {
        return catalogue.snapshot();
    }

    @Override
    public void restore(Map<Byte, byte[]> sections) throws IOException {
        catalogue.restore(sections);
    }
}
