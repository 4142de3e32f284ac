package proglog.course.storage;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import proglog.course.disk.PowerCut;
import proglog.course.disk.PowerCut.Names;
import proglog.course.http.Actor;
import proglog.course.seeds.Draws;
import proglog.course.seeds.Move;

/// One log through many processes, drawn from a seed. Each stage adds its moves to those of the
/// earlier ones. For one thread only.
final class Life implements AutoCloseable {

    enum Stage {
        FILE,
        POWER_CUT,
        TORN_WRITE,
        CHECKSUMS,
        FAILING_DISK,
        INDEX,
        SEGMENTS,
        GROUP_COMMIT
    }

    private static final String RECORDS =
            "A value may be empty or large, and may have any bytes. Does open find every record,"
                    + " and let the next append write behind them, also after a read?";
    private static final String PARTS =
            "One call of read or write may transfer only a part. Do you repeat it while the buffer"
                    + " has bytes remaining, at the position that it has reached?";
    private static final String UNSYNCED =
            "A killed process may leave records that are written and not synced. Does open sync the"
                    + " file before it shows them?";

    private final Stage stage;
    private final Draws draws;
    private final boolean transfersParts;
    private Subject subject;
    private Run run;
    private long found; // how many records the last open has found
    private int words;

    Life(Subject subject, Stage stage, Draws draws) {
        this.subject = subject;
        this.stage = stage;
        this.draws = draws;
        this.transfersParts = draws.oneIn(5);
        this.run = subject.onNewDisk(RECORDS);
    }

    void live() {
        if (transfersParts) {
            run.history().say("On this disk, each read and write transfers half of its bytes.");
            advise(PARTS);
        }
        if (has(Stage.SEGMENTS) && !draws.oneIn(4)) {
            resize(draws.between(64, 600));
        }
        start(run.now());
        Failures failures = new Failures(this, draws);
        draws.steps(
                16,
                Move.of(8, this::append),
                move(Stage.FILE, 2, this::look),
                move(Stage.FILE, 2, this::restart),
                move(Stage.FILE, 1, this::appendForAReader),
                move(Stage.POWER_CUT, 1, this::lookDuringASync),
                move(Stage.POWER_CUT, 1, this::measure),
                move(Stage.POWER_CUT, 3, () -> crashIn(() -> run.append(batch()))),
                move(Stage.TORN_WRITE, 1, () -> crashIn(run::stop)),
                move(Stage.CHECKSUMS, 2, () -> Damage.drawWhileClosed(this, draws)),
                move(Stage.FAILING_DISK, 1, failures::failASync),
                move(Stage.FAILING_DISK, 1, failures::fillTheDisk),
                move(Stage.INDEX, 1, () -> Damage.drawWhileOpen(this, draws)),
                move(Stage.SEGMENTS, 2, this::roll),
                move(Stage.SEGMENTS, 1, failures::failARoll),
                move(Stage.GROUP_COMMIT, 2, () -> crashIn(() -> Crowd.share(run, batches()))));
        run.verify();
        restart();
    }

    // A stage makes its own moves more often than those of the earlier stages.
    private Move move(Stage first, int weight, Runnable step) {
        return Move.of(first == stage ? 2 * weight : weight, step).when(() -> has(first));
    }

    boolean has(Stage earlier) {
        return stage.compareTo(earlier) >= 0;
    }

    Run run() {
        return run;
    }

    Crashes crashes() {
        return new Crashes(subject, has(Stage.SEGMENTS) ? Names.NONE : Names.ALL, 2);
    }

    void advise(String more) {
        run.history().advise(more);
        run.advise(advice(run.history()));
    }

    void retract(String unmet) {
        run.history().retract(unmet);
        run.advise(advice(run.history()));
    }

    private static String advice(History history) {
        return history.advice().isEmpty() ? RECORDS : String.join("\n", history.advice());
    }

    /// Whether the log has records, and all of them are from earlier processes.
    boolean hasOnlyOldRecords() {
        return found > 0 && found == run.history().end();
    }

    private void append() {
        run.append(batch());
        requireDurable();
    }

    private void requireDurable() {
        Moment now = run.now();
        if (has(Stage.POWER_CUT) && crashes().endangers(now)) {
            now.history().advise(crashes().advice(now));
            subject.verify(crashes().lost(now), advice(now.history()));
        }
    }

    private void look() {
        long end = run.history().end();
        long offset = draws.between(0, end + 1) - (draws.oneIn(8) ? 1 : 0);
        offset += draws.oneIn(6) ? draws.oneOf(List.of(1L << 32, -1L << 32)) : 0;
        run.verify(offset);
        run.history().say("read(%s) returns what it should.".formatted(offset));
        if (run.end() != end || (offset >= 0 && run.await(offset, Duration.ZERO) != offset < end)) {
            throw run.story(
                    "end() must be %s, and await(%s) true only below it.".formatted(end, offset));
        }
    }

    private void appendForAReader() {
        Run now = run;
        String[] values = batch();
        long offset = now.history().end() + draws.between(0, values.length - 1);
        now.history().say("A thread calls await(" + offset + "), with an hour to wait.");
        Duration hour = Duration.ofHours(1);
        Actor<Boolean> reader = Actor.start(() -> now.await(offset, hour) && now.end() > offset);
        reader.awaitBlocked();
        now.append(values);
        now.require(reader.result(), "await returns before its record can be read.");
    }

    private void lookDuringASync() {
        int number = draws.between(1, has(Stage.SEGMENTS) ? 2 : 1);
        crashes().lookDuringASync(run, number, draws.oneOf(Crashes.LOOKS), batch());
    }

    // In a small segment, or in parts, most appends may sync more.
    private void measure() {
        if (!transfersParts && subject.segmentBytes() >= StorageChecks.ROOMY_SEGMENT_BYTES) {
            Budgets.requireCheapAppends(run, 1, true);
        }
    }

    // The size of a frame is the log's choice, so the limit is moved to the size of the file.
    private void roll() {
        int size = Rolls.append(run, subject.segmentBytes(), draws.between(24, 300), true);
        boolean restarts = draws.oneIn(2);
        if (restarts) {
            run.stop();
            resize(draws.around(size, 64, size + 600));
            start(run.now());
        }
        Rolls.append(run, subject.segmentBytes(), draws.between(24, 300), restarts);
    }

    private void resize(int segmentBytes) {
        subject = subject.withSegments(segmentBytes);
        run.history().say("The next open gets a segmentBytes of " + segmentBytes + ".");
    }

    /// Ends the process in good order or not, and starts the next.
    void restart() {
        boolean isKilled = draws.oneIn(2);
        if (!isKilled) {
            run.stop();
        }
        start((isKilled || draws.oneIn(2)) ? crashed(run.now()) : run.now());
    }

    private void crashIn(Runnable call) {
        List<Moment> moments = run.momentsOf(call);
        List<Moment> unsynced = moments.stream().filter(crashes()::endangers).toList();
        if (has(Stage.TORN_WRITE)) {
            boolean isAnywhere = unsynced.isEmpty() || draws.oneIn(4);
            start(crashed(draws.oneOf(isAnywhere ? moments : unsynced)));
        } else { // the write is whole
            start(killed((unsynced.isEmpty() ? moments : unsynced).getLast()));
        }
    }

    Moment crashed(Moment moment) {
        if (!has(Stage.POWER_CUT) || draws.oneIn(3)) {
            return killed(moment);
        }
        PowerCut cut =
                has(Stage.TORN_WRITE)
                        ? crashes().drawn(moment.disk(), draws)
                        : PowerCut.losingBytes(Names.ALL);
        Moment after = moment.after(cut);
        if (crashes().endangers(moment)) { // a crash that finds everything synced is no cause
            after.history().advise(Crashes.advice(cut));
        }
        return after;
    }

    private Moment killed(Moment moment) {
        Moment after = moment.killed();
        if (has(Stage.POWER_CUT) && !moment.disk().unsyncedBytes().isEmpty()) {
            after.history().advise(UNSYNCED);
        }
        return after;
    }

    /// Starts the next process on the disk of that moment.
    void start(Moment moment) {
        if (has(Stage.FAILING_DISK) && draws.oneIn(6)) {
            Failures.failEachSyncOfOpen(subject, moment);
        }
        run.close();
        run = subject.at(moment, advice(moment.history()));
        if (transfersParts) {
            run.disk().faults().transferParts();
        }
        if (has(Stage.TORN_WRITE) && draws.oneIn(5)) {
            advise(Crashes.RECOVERY);
            crashIn(run::open);
        } else if (moment.history().isAllAnswered() && draws.oneIn(3)) {
            run.openUnread();
            run.history().say("open returns.");
        } else {
            run.open();
            requireDurable();
        }
        found = run.history().end();
        if (run.disk().unsyncedBytes().isEmpty()) {
            retract(UNSYNCED);
        }
    }

    /// The values of one append. Many have one length, so that a frame fits where another was.
    String[] batch() {
        int count = draws.between(1, draws.oneIn(30) ? 300 : 4);
        IntStream places = IntStream.range(0, count);
        return places.mapToObj(i -> i < 4 ? value() : "v" + i).toArray(String[]::new);
    }

    /// The values of appends that are made at once.
    List<List<String>> batches() {
        return Stream.generate(() -> List.of(batch())).limit(draws.between(2, 5)).toList();
    }

    String value() {
        if (!draws.oneIn(2)) {
            List<String> fruit = new ArrayList<>(StorageChecks.FRUIT);
            Collections.rotate(fruit, -words++); // so that the plainest values differ
            return draws.oneOf(fruit);
        }
        // With its header, a frame may just fill a buffer or a page.
        int most = draws.oneIn(10) ? 1 << draws.oneOf(List.of(12, 13, 15, 16)) : 0;
        int bytes = most > 0 ? most + 1 - draws.between(0, 20) : draws.between(0, 300);
        return draws.oneIn(3)
                ? draws.oneOf(List.of("\0", "\377", "\n")).repeat(bytes)
                : new String(draws.bytes(bytes), ISO_8859_1);
    }

    @Override
    public void close() {
        run.close();
    }
}
