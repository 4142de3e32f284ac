package proglog.course.storage;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import proglog.course.disk.PowerCut;
import proglog.course.disk.PowerCut.Names;
import proglog.course.disk.SimulatedDisk;
import proglog.course.disk.Tear;
import proglog.course.http.Actor;
import proglog.course.seeds.Draws;

/// Lets the power fail at a moment, in each way that makes a difference there.
///
/// @param names what becomes of unsynced names at worst; `ALL` stay before stage 3g
/// @param splits at how many places, at most, the unsynced bytes of a file are split
record Crashes(Subject subject, Names names, int splits) {

    static final String SYNC =
            "A write only reaches the page cache. Is each record synced with force before append"
                    + " returns, by a sync that began after the record was written?";
    static final String NAMES =
            "A new name is on the disk only after a sync of the directory that holds it. Do you"
                    + " sync the directory after you create a segment, and the directory and all"
                    + " directories above it in every open?";
    static final String RECOVERY =
            "The log had recovered from the first crash. Does open truncate the file behind the"
                    + " last intact frame and then sync it, and does the next append write there?";
    private static final String NOTHING_LOST =
            "All that was written had been synced. Has append written its records when it returns,"
                    + " and does open cope with a file that is missing or still empty?";

    /// The ways in which another thread may look for the record at an offset.
    static final List<String> LOOKS = List.of("end", "await", "read");

    /// Whether a power cut would lose something then.
    boolean endangers(Moment moment) {
        return !moment.disk().unsyncedBytes().isEmpty() || forgetsNames(moment.disk());
    }

    private boolean forgetsNames(SimulatedDisk disk) {
        return names != Names.ALL && !disk.unsyncedFolders().isEmpty();
    }

    /// The moment after a power cut that loses all that it can.
    Moment lost(Moment moment) {
        return moment.after(PowerCut.losingBytes(names));
    }

    /// For a failure after [#lost].
    String advice(Moment moment) {
        if (moment.disk().unsyncedBytes().isEmpty()) {
            return forgetsNames(moment.disk()) ? NAMES : NOTHING_LOST;
        }
        return forgetsNames(moment.disk()) ? SYNC + "\n" + NAMES : SYNC;
    }

    /// Holds the sync with this number of an append up, while another thread looks for its records.
    void lookDuringASync(Run run, int number, String look, String... values) {
        long offset = run.history().end();
        run.disk().faults().holdSyncs(number);
        Actor<Boolean> writer = Actor.start(() -> run.tryAppend(values));
        writer.awaitOrDone(run.disk().faults()::holdsASync);
        Actor<Boolean> reader =
                Actor.start(() ->
                        switch (look) {
                            case "end" -> run.end() > offset;
                            case "await" -> run.await(offset, Duration.ZERO);
                            default -> run.read(offset).isPresent();
                        });
        reader.awaitBlocked();
        // A reader may also wait for the sync. It has then seen nothing.
        boolean hasSeen = reader.isDone() && reader.result();
        Moment during = run.now();
        run.disk().faults().releaseSyncs();
        run.requireTaken(writer.result());
        reader.result();
        if (hasSeen) {
            during.history().say("Meanwhile, %s shows record %s.".formatted(look, offset));
            during.history().acknowledge(offset, List.of(values));
            String order = "Write, sync, and only then let read, end and await see the record.";
            subject.verify(lost(during), order);
        }
    }

    /// Appends five values and an empty one. After each cut at each operation, and after a kill,
    /// the log must open, take a record, and keep that, too.
    void surviveEachOperation(List<String> values) {
        try (Run run = subject.onNewDisk(SYNC)) {
            List<Moment> moments =
                    run.momentsOf(() -> {
                        run.open();
                        run.append(values.get(0));
                        run.append(values.get(1), values.get(2), values.get(3));
                        run.append(values.get(4));
                        run.append("");
                        run.stop();
                    });
            // The plainest story first: a power cut, and no restart before it.
            moments.forEach(moment -> subject.verify(lost(moment), advice(moment)));
            for (Moment moment : moments) {
                cuts(moment.disk()).forEach(cut -> goOn(moment.after(cut), advice(cut)));
                goOn(moment.killed(), advice(Tear.PREFIX));
            }
        }
    }

    private void goOn(Moment crashed, String advice) {
        try (Run run = subject.at(crashed, advice)) {
            run.open();
            for (Moment again : run.momentsOf(() -> run.append("fresh"))) {
                for (String file : again.disk().unsyncedBytes().keySet()) {
                    PowerCut uncut = PowerCut.tearing(file, Tear.UNCUT, 0);
                    if (again.disk().hasUnsyncedTruncation(file)) {
                        subject.verify(again.after(uncut), RECOVERY);
                    }
                }
            }
            Moment later = run.now();
            subject.verify(lost(later), forgetsNames(later.disk()) ? NAMES : RECOVERY);
        }
    }

    /// One of the [#cuts], which splits the bytes anywhere.
    PowerCut drawn(SimulatedDisk disk, Draws draws) {
        PowerCut cut = draws.oneOf(cuts(disk));
        int bytes = disk.unsyncedBytes().getOrDefault(cut.file(), 0);
        int split = draws.between(0, Math.max(0, bytes - 1));
        return new PowerCut(cut.file(), cut.tear(), split, cut.keepsOthers(), cut.names());
    }

    /// The simplest ones first.
    List<PowerCut> cuts(SimulatedDisk disk) {
        List<PowerCut> cuts = new ArrayList<>(List.of(PowerCut.losingBytes(Names.ALL)));
        if (forgetsNames(disk)) {
            for (Names kept : List.of(Names.NONE, Names.LAST)) {
                cuts.add(PowerCut.losingBytes(kept));
                cuts.add(new PowerCut("", Tear.NOTHING, 0, true, kept));
            }
        }
        Map<String, Integer> unsynced = disk.unsyncedBytes();
        unsynced.forEach((file, bytes) -> {
            for (Tear tear : Stream.of(Tear.values()).filter(Tear::splits).toList()) {
                for (int split : splitsOf(bytes)) {
                    cuts.add(PowerCut.tearing(file, tear, split));
                    if (unsynced.size() > 1) {
                        cuts.add(new PowerCut(file, tear, split, true, Names.ALL));
                    }
                }
            }
            cuts.add(PowerCut.tearing(file, Tear.EVERYTHING, 0));
            if (disk.hasUnsyncedTruncation(file)) {
                cuts.add(PowerCut.tearing(file, Tear.UNCUT, 0));
            }
        });
        return cuts;
    }

    /// Evenly spread, with the first and the last byte.
    private int[] splitsOf(int bytes) {
        return IntStream.range(0, bytes == 0 ? 0 : splits)
                .map(i -> (int) ((long) i * (bytes - 1) / (splits - 1)))
                .distinct()
                .toArray();
    }

    static String advice(PowerCut cut) {
        return cut.names() == Names.ALL ? advice(cut.tear()) : NAMES;
    }

    private static String advice(Tear tear) {
        return switch (tear) {
            case NOTHING -> SYNC;
            case PREFIX, EVERYTHING, UNCUT ->
                    "A file may end anywhere. Does open check that the header and the value fit"
                            + " into the file, and cut off a frame that does not?";
            case ZEROS ->
                    "Zeros must not pass for a frame. Does a checksum cover the length as well as"
                            + " the value? The CRC of no bytes is 0.";
            case GARBAGE ->
                    "Unsynced bytes may be anything. Does open check a length, also for being"
                            + " negative, before it uses it, and then the checksum?";
            case HUGE ->
                    "A length of garbage may be so large that a sum with it overflows. Does open"
                        + " compare the length itself with the bytes that are left, before it adds"
                        + " or allocates?";
            case HOLE ->
                    "A later part of a write may reach the disk without an earlier part. Does open"
                            + " stop at the first bad frame? An intact frame of the same write does"
                            + " not prove that the bad one was synced.";
        };
    }
}
