package proglog.course.storage;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import proglog.course.disk.Operation;
import proglog.course.disk.SimulatedDisk;

/// Changes what was synced. The log may refuse, but it must not lose or change a record in silence.
///
/// @param whole a log whose last append has one record
record Damage(Subject subject, Moment whole, String advice) {

    private static final int MOST_FLIPS = 300;
    private static final int NEAR_BYTES = 16;

    private record Flip(String file, int position, byte original) {

        // The highest bit makes a length negative; the others make it too long or too short.
        String makeOn(SimulatedDisk disk, int bit) {
            disk.damage(file, position, new byte[] {(byte) (original ^ (1 << bit))});
            return "On the disk, bit %s of byte %s of %s flips."
                    .formatted(bit, position, Operation.nameOf(file));
        }
    }

    /// Flips one bit at a time, before the log is opened.
    void flipBitsWhileClosed() {
        flipBitsWhileClosed(MOST_FLIPS);
    }

    /// The same in at most so many bytes.
    void flipBitsWhileClosed(int most) {
        for (Flip flip : flips(most)) {
            for (int bit : List.of(flip.position() % 7, 7)) {
                SimulatedDisk disk = whole.disk().copy();
                requireNoSilentLoss(whole.then(disk, flip.makeOn(disk, bit)));
            }
        }
    }

    /// Flips one bit at a time, after the log was opened.
    void flipBitsWhileOpen() {
        for (Flip flip : flips(MOST_FLIPS)) {
            try (Run run = subject.at(whole, advice)) {
                if (!run.tryOpen()) {
                    throw run.story("The log does not open.");
                }
                run.history().say("open returns.");
                byte[] now = run.disk().contents().get(flip.file());
                if (now != null && flip.position() < now.length) { // else open has removed it
                    run.history().say(flip.makeOn(run.disk(), flip.position() % 8));
                    readUpTo(run, whole.history().end());
                }
            }
        }
    }

    /// Cuts each file in half, after the log was opened.
    void shortenFilesWhileOpen() {
        try (Run run = subject.at(whole, advice)) {
            run.open();
            run.disk()
                    .contents()
                    .forEach((file, bytes) -> {
                        run.disk().shorten(file, bytes.length / 2);
                        run.history()
                                .say(
                                        "The disk loses the second half of "
                                                + Operation.nameOf(file)
                                                + ".");
                    });
            readUpTo(run, whole.history().end());
        }
    }

    /// Deletes a file after the log was opened. A log that holds it open can still read it.
    void deleteWhileOpen(String file) {
        try (Run run =
                subject.at(
                        whole,
                        "A record below end() exists. If read cannot get it, throw an"
                                + " IOException.")) {
            run.openUnread();
            deleteOn(run.disk(), file);
            run.history()
                    .say("While the log is open, somebody deletes " + Operation.nameOf(file) + ".");
            readUpTo(run, whole.history().end());
        }
    }

    private static void deleteOn(SimulatedDisk disk, String file) {
        try {
            Files.deleteIfExists(disk.path(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void delete(String file) {
        SimulatedDisk disk = whole.disk().copy();
        deleteOn(disk, file);
        requireNoSilentLoss(whole.then(disk, "Somebody deletes " + Operation.nameOf(file) + "."));
    }

    // A log that refuses must not have cut the damage off, so it gets a second try.
    private void requireNoSilentLoss(Moment damaged) {
        try (Run run = subject.at(damaged, advice)) {
            boolean isOpen = run.tryOpen();
            if (!isOpen) {
                requireUnchanged(damaged, run);
            }
            if (isOpen || run.tryOpen()) {
                long end = run.end();
                long promised = whole.history().end();
                run.history()
                        .say(
                                "open returns a log whose end() is %s; it was %s."
                                        .formatted(end, promised));
                if (end < promised - 1) { // the last append may pass for a torn write
                    throw run.story("The log drops acknowledged records without a word.");
                }
                readUpTo(run, end);
            }
        }
    }

    private static void requireUnchanged(Moment damaged, Run run) {
        Map<String, byte[]> after = run.disk().contents();
        damaged.disk()
                .contents()
                .forEach((file, before) -> {
                    if (!Arrays.equals(before, after.get(file))) {
                        throw run.history()
                                .story(
                                        "open reports the corruption, but has changed "
                                                + Operation.nameOf(file)
                                                + ".",
                                        "An operator could have saved those bytes. Does open check"
                                                + " all files before it truncates one, and truncate"
                                                + " only the last?");
                    }
                });
    }

    private static void readUpTo(Run run, long end) {
        for (long offset = 0; offset < end; offset++) {
            run.verifyUnlessRefused(offset);
        }
    }

    /// Every byte, or a sample of them; but not those deep in the zeros of a preallocated file.
    private List<Flip> flips(int most) {
        List<Flip> all = new ArrayList<>();
        whole.disk()
                .contents()
                .forEach((file, bytes) -> {
                    int used = bytes.length;
                    while (used > 0 && bytes[used - 1] == 0) {
                        used--;
                    }
                    for (int i = 0; i < Math.min(bytes.length, used + NEAR_BYTES); i++) {
                        all.add(new Flip(file, i, bytes[i]));
                    }
                });
        int count = Math.min(all.size(), most);
        return IntStream.range(0, count).mapToObj(i -> all.get(i * all.size() / count)).toList();
    }
}
