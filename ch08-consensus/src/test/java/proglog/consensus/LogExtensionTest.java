package proglog.consensus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static proglog.consensus.Commands.batch;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import proglog.Appender;
import proglog.Bytes;
import proglog.Deadline;
import proglog.LogCursor;
import proglog.OffsetRange;
import proglog.Producers;
import proglog.observability.MeteredLog;
import proglog.observability.Telemetry;
import proglog.observability.TelemetryConfig;
import proglog.storage.SegmentedLogConfig;

final class LogExtensionTest {

    private static final ClusterNode A = ScriptedConsensus.SELF;
    private static final ClusterNode B = new ClusterNode("b", "b:1", "b:2");
    private static final byte NOTE = 9;

    private final Notes notes = new Notes();
    private final Engine engine = notes.around(new ScriptedEngine(true));
    private final AppliedRecords records = ExtendedEngine.recordsOf(engine);
    private final LogStateMachine machine = new LogStateMachine(records);
    private final ReplicatedLogConfig config = ReplicatedLogConfig.of(A, Path.of(""));
    private final UnforwardedLog log = new UnforwardedLog(records, config);
    private Consensus<OffsetRange> consensus;
    private ScriptedConsensus<?> scripted;

    @BeforeEach
    void lead() throws IOException {
        consensus = engine.start(machine);
        scripted = (ScriptedConsensus<?>) notes.engines.getFirst();
        records.attach(consensus);
        log.attach(new LeaderAppender(consensus, machine, records, config), Optional.of(consensus));
        scripted.lead(1);
        scripted.commitAtOnce();
    }

    @Test
    void lengthensTheAgeLimitsOfPositionsAndProducers() {
        long month = Duration.ofDays(30).toNanos();
        var sent = Commands.numbered(7, 65, "a");
        machine.apply(1, Commands.command(sent, 0));
        for (int i = 0; i < Positions.MAX_NAMES; i++) {
            machine.apply(2, new PositionCommand("name " + i, 0).encode());
        }
        notes.pause = Duration.ofDays(30);

        for (int other = 0; other < Producers.PRODUCERS; other++) {
            machine.apply(3, Commands.command(Commands.numbered(1000 + other, 1, "a"), month));
        }

        assertThat(machine.find(sent.sequence())).contains(new OffsetRange(0, 1));
        assertThat(Positions.isFull(machine)).isTrue();
        notes.pause = Duration.ZERO;
        assertThat(Positions.isFull(machine)).isFalse();
    }

    @Test
    void appliesItsOwnCommandsAndSeesTheBatchesOfTheLog() {
        assertThat(log.append(Bytes.utf8("a"))).isZero();
        assertThat(consensus.propose(1, Bytes.utf8("\tnote")))
                .isCompletedWithValue(new OffsetRange(0, 0));
        assertThat(consensus.propose(1, new PositionCommand("reports", 1).encode())).isCompleted();
        assertThat(log.append(batch("b", "c").values())).isEqualTo(new OffsetRange(1, 3));

        assertThat(notes.seen).containsExactly("1: from 0", "2: note", "4: from 1");
        assertThat(log.read(2).value()).isEqualTo(Bytes.utf8("c"));
    }

    @Test
    void hasItsSectionsInASnapshotBeforeTheStateOfTheLog() throws IOException {
        log.append(Bytes.utf8("a"));
        Notes other = new Notes();
        LogStateMachine otherLog = new LogStateMachine(new RaftLogReader());

        other.beside(otherLog).restore(new ByteArrayInputStream(snapshot(notes.beside(machine))));

        assertThat(other.seen).containsExactly("9: 1: from 0");
        assertThat(otherLog.nextOffset()).isOne();
        assertThat(snapshot(new Notes().beside(machine))).isEqualTo(snapshot(machine));
    }

    @Test
    void unpacksAPackedBatchInPartsForReaders() throws InterruptedException {
        log.append(Bytes.utf8("a"));
        ByteBuffer value = BatchView.allocatePacked(3).put(Bytes.utf8("bcd").toByteArray()).flip();
        int header = value.arrayOffset();
        byte[] array = value.array();
        Arrays.fill(array, 0, header, (byte) 1); // left by an earlier use

        assertThat(appendPacked(value)).isEqualTo(new OffsetRange(1, 4));
        assertThat(appendPacked(ByteBuffer.wrap(new byte[] {'e'})))
                .isEqualTo(new OffsetRange(4, 5));

        Bytes stored = scripted.log().peek(2).command();
        assertThat(stored).as("not copied").isEqualTo(Bytes.wrap(array));
        assertThat(BatchCommand.decode(stored).sequence().isNone()).isTrue();
        assertThat(log.read(3).value()).isEqualTo(Bytes.utf8("d"));
        try (LogCursor cursor = log.follow(1)) {
            for (String letter : List.of("b", "c", "d", "e")) {
                assertThat(cursor.next().value()).isEqualTo(Bytes.utf8(letter));
            }
        }
    }

    @Test
    void aLogWithoutTheExtensionCannotReadAPackedBatch() {
        appendPacked(ByteBuffer.wrap(new byte[] {'a'}));
        try (RaftLogReader plain = new RaftLogReader()) {
            plain.attach(consensus);
            plain.applied(1);

            assertThatThrownBy(() -> plain.read(0)).hasMessage("entry 1 is a batch of a partition");
        }
    }

    @Test
    void leavesEverythingElseToTheEngine() {
        assertThat(engine.keepsOrder() && engine.lendsLog()).isTrue();
        Engine plain = notes.around(new ScriptedEngine(false));
        assertThat(plain.keepsOrder() || plain.lendsLog()).isFalse();
        assertThat(plain.copies()).isEqualTo(SegmentedLogConfig.defaults());
        assertThat(consensus.awaitLeader(Duration.ZERO)).isEqualTo(A);
        assertThat(consensus.barrier()).isCompleted();
        assertThat(consensus.failure()).isNotDone();
        assertThat(consensus.obstacle()).contains("too many notes");

        assertThat(consensus.addVoter(B)).isCompleted();
        assertThat(consensus.removeVoter("a")).isCompleted();
        assertThat(consensus.nodes()).containsExactly(B);
        assertThat(List.of(A, B)).filteredOn(consensus::hasVote).containsExactly(B);

        consensus.listen(_ -> {}).close();
        consensus.watchNodes(() -> {}).close();
        consensus.close();
        assertThat(scripted.watchers()).isZero();
        assertThat(scripted.isClosed()).isTrue();
    }

    private OffsetRange appendPacked(ByteBuffer value) {
        try (Telemetry telemetry = Telemetry.start(TelemetryConfig.of("test", "a"))) {
            Appender metered = MeteredLog.over(log, telemetry).appender();
            return BatchView.beginPacked(metered, value, value.remaining(), Deadline.never())
                    .await();
        }
    }

    private static byte[] snapshot(StateMachine<?> state) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        state.snapshot(bytes);
        return bytes.toByteArray();
    }

    private record ScriptedEngine(boolean lendsLog) implements Engine {
        @Override
        public boolean keepsOrder() {
            return lendsLog;
        }

        @Override
        public <R> Consensus<R> start(StateMachine<R> state) {
            return new ScriptedConsensus<>(A, state, lendsLog);
        }
    }

    /// Notes what it sees. Each byte of a packed batch is a record.
    private static final class Notes implements LogExtension {
        final List<String> seen = new ArrayList<>();
        final List<Consensus<?>> engines = new ArrayList<>();
        Duration pause = Duration.ZERO;

        @Override
        public Duration ageLimit(Duration age, long endMillis) {
            return age.plus(pause);
        }

        @Override
        public boolean owns(byte kind) {
            return kind == NOTE;
        }

        @Override
        public void started(Consensus<?> engine) {
            engines.add(engine);
        }

        @Override
        public CompletableFuture<OffsetRange> admit(
                long term, Bytes command, Function<Bytes, CompletableFuture<OffsetRange>> propose) {
            return propose.apply(command);
        }

        @Override
        public Optional<String> obstacle() {
            return Optional.of("too many notes");
        }

        @Override
        public void apply(long index, Bytes command) {
            seen.add(index + ": " + command.toUtf8().strip());
        }

        @Override
        public void applied(long index, Bytes command, OffsetRange offsets) {
            seen.add(index + ": from " + offsets.first());
        }

        @Override
        public List<Bytes> unpack(Bytes packed, int from) {
            return IntStream.range(from, Math.min(from + 2, packed.length()))
                    .mapToObj(at -> packed.slice(at, 1))
                    .toList();
        }

        @Override
        public SortedMap<Byte, byte[]> snapshot() {
            return new TreeMap<>(Map.of(NOTE, Bytes.utf8(String.join(",", seen)).toByteArray()));
        }

        @Override
        public void restore(Map<Byte, byte[]> sections) {
            sections.forEach((kind, text) -> seen.add(kind + ": " + Bytes.wrap(text).toUtf8()));
        }
    }
}
