package proglog.course.storage;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import proglog.course.disk.Operation;
import proglog.course.disk.SimulatedDisk;
import proglog.course.seeds.Draws;
import proglog.course.storage.Life.Stage;

/// Changes what was synced. The log may refuse, but it must not lose or change a record in silence.
///
/// @param whole a log whose last acknowledged append has one record
record Damage(Subject subject, Moment whole, String advice) {

    static final String PROOF =
            "This place had been synced, so it is no torn write. Does open search every position"
                + " behind a bad frame for a frame that proves it, and then throw an IOException"
                + " and leave the file as it is? That frame may be only a header.";
    static final String GAP =
            "Only the last segment can have a torn write. Does open throw an IOException if a"
                    + " segment does not begin at the offset where the one before it ends?";
    private static final String RESTARTED =
            "The first append after open has to prove that the records before it were synced. Is"
                + " `synced` in its frames the position where it began, also if an earlier process"
                + " wrote those records?";
    private static final String VERIFY =
            "A bit can flip at any time. Does read verify the length and the checksum each time,"
                    + " and throw an IOException if they are wrong?";
    private static final String VANISHED =
            "A record below end() exists. If channel.read returns -1, or the file is gone, throw an"
                    + " IOException.";

    private static final int MOST_FLIPS = 300;
    private static final int NEAR_BYTES = 16;

    /// Flips bits in copies of the log's disk, whose last write may be torn as well.
    static void drawWhileClosed(Life life, Draws draws) {
        Run run = life.run();
        String proof = life.hasOnlyOldRecords() ? RESTARTED : PROOF;
        run.append(life.value());
        Moment now = run.now().killed();
        if (draws.oneIn(4)) {
            List<Moment> moments = run.momentsOf(() -> run.append(life.batch()));
            now =
                    moments.stream()
                            .filter(one -> !one.disk().unsyncedBytes().isEmpty())
                            .findFirst()
                            .map(life::crashed)
                            .orElse(now);
        }
        boolean mayHaveAGap = life.has(Stage.SEGMENTS) && now.disk().contents().size() > 1;
        String advice = mayHaveAGap ? proof + "\n" + GAP : proof;
        Damage damage = new Damage(life.crashes().subject(), now, advice);
        draws.steps(5, () -> damage.whileClosed(flip(damage.whole().disk(), draws)));
    }

    /// Harms the disk of a log that has read all its records. The next process gets the old disk.
    static void drawWhileOpen(Life life, Draws draws) {
        Run run = life.run();
        run.append(life.value());
        Moment before = run.now();
        run.verify();
        run.history().say("All records are read.");
        draws.steps(
                5,
                () -> {
                    Harm flip = flip(run.disk(), draws);
                    whileOpen(run, flip, VERIFY);
                    var _ = flip.doTo(run.disk());
                    run.history().say("The bit flips back.");
                });
        Map.Entry<String, byte[]> file = file(run.disk(), draws);
        int size = draws.between(0, used(file.getValue()));
        whileOpen(run, Harm.shorten(file.getKey(), size), VANISHED);
        if (life.has(Stage.SEGMENTS)) {
            whileOpen(run, Harm.delete(file.getKey()), VANISHED);
        }
        life.start(before.killed());
    }

    private static Harm flip(SimulatedDisk disk, Draws draws) {
        Map.Entry<String, byte[]> file = file(disk, draws);
        int position = draws.between(0, reach(file.getValue()) - 1);
        return Harm.flip(file.getKey(), position, draws.between(0, 7));
    }

    private static Map.Entry<String, byte[]> file(SimulatedDisk disk, Draws draws) {
        return draws.oneOf(
                disk.contents().entrySet().stream().filter(f -> f.getValue().length > 0).toList());
    }

    /// The length without the zeros at the end, which may be space that the log has reserved.
    static int used(byte[] bytes) {
        int used = bytes.length;
        while (used > 0 && bytes[used - 1] == 0) {
            used--;
        }
        return used;
    }

    private static int reach(byte[] bytes) {
        return Math.min(bytes.length, used(bytes) + NEAR_BYTES);
    }

    /// Flips a bit in each byte of a small log, one at a time, before the log is opened.
    void flipEachByte() {
        whole.disk()
                .contents()
                .forEach((file, bytes) -> {
                    for (int at = 0;
                            at < reach(bytes);
                            at += Math.ceilDiv(reach(bytes), MOST_FLIPS)) {
                        // The highest bit makes a length negative, the others too long or too
                        // short.
                        whileClosed(Harm.flip(file, at, at % 7));
                        whileClosed(Harm.flip(file, at, 7));
                    }
                });
    }

    private static void whileOpen(Run run, Harm harm, String advice) {
        run.advise(advice);
        run.history().say(harm.doTo(run.disk()));
        readUpTo(run, run.history().end());
    }

    // A log that refuses must not have cut the damage off, so it gets a second try.
    void whileClosed(Harm harm) {
        SimulatedDisk disk = whole.disk().copy();
        Moment damaged = whole.then(disk, harm.doTo(disk));
        try (Run run = subject.at(damaged, advice)) {
            boolean isOpen = run.tryOpen();
            if (!isOpen) {
                requireUnchanged(damaged, run);
            }
            if (isOpen || run.tryOpen()) {
                long end = run.end();
                long promised = whole.history().end();
                run.history().say("open", "returns %s of %s records".formatted(end, promised));
                // The last append may pass for a torn write.
                run.require(end >= promised - 1, "The log drops records without a word.");
                readUpTo(run, Math.min(end, promised));
            }
        }
    }

    private static void requireUnchanged(Moment damaged, Run run) {
        Map<String, byte[]> after = run.disk().contents();
        for (Map.Entry<String, byte[]> file : damaged.disk().contents().entrySet()) {
            if (!Arrays.equals(file.getValue(), after.get(file.getKey()))) {
                run.advise(
                        "An operator could have saved those bytes. Does open check all files before"
                                + " it truncates one, and truncate only the last?");
                String name = Operation.nameOf(file.getKey());
                throw run.story("open reports the corruption, but has changed `" + name + "`.");
            }
        }
    }

    private static void readUpTo(Run run, long end) {
        for (long offset = 0; offset < end; offset++) {
            run.verifyUnlessRefused(offset);
        }
    }
}
