package proglog.course.storage;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import proglog.course.disk.PowerCut;
import proglog.course.disk.PowerCut.Names;
import proglog.course.disk.SimulatedDisk;
import proglog.course.disk.Tear;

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

    /// After each cut and after a kill, the log must open, take a record, and keep that, too.
    void survive(Moment moment) {
        for (PowerCut cut : cuts(moment.disk())) {
            goOn(moment.after(cut), advice(cut));
        }
        goOn(moment.killed(), advice(Tear.PREFIX));
    }

    /// Lets the largest `int` begin at each place of the unsynced bytes, and so in each length.
    void surviveHugeLengths(Moment moment) {
        moment.disk()
                .unsyncedBytes()
                .forEach((file, bytes) -> {
                    for (int split : splitsOf(bytes)) {
                        subject.verify(
                                moment.after(PowerCut.tearing(file, Tear.HUGE, split)),
                                advice(Tear.HUGE));
                    }
                });
    }

    private void goOn(Moment crashed, String advice) {
        try (Run run = subject.at(crashed, advice)) {
            run.open();
            run.append("fresh");
            Moment later = run.now();
            subject.verify(later.after(PowerCut.losingBytes(Names.ALL)), RECOVERY);
            if (names != Names.ALL && !later.disk().unsyncedFolders().isEmpty()) {
                subject.verify(later.after(PowerCut.losingBytes(names)), NAMES);
            }
        }
    }

    /// After each cut, the power fails again: at each operation of the recovery and the next
    /// append.
    void surviveTwice(Moment moment) {
        for (PowerCut first : cuts(moment.disk())) {
            try (Run run = subject.at(moment.after(first), advice(first))) {
                run.keepMoments();
                run.open();
                run.append("fresh");
                for (Moment again : run.moments()) {
                    cuts(again.disk()).forEach(cut -> subject.verify(again.after(cut), RECOVERY));
                }
            }
        }
    }

    /// The simplest ones first.
    List<PowerCut> cuts(SimulatedDisk disk) {
        List<PowerCut> cuts = new ArrayList<>(List.of(PowerCut.losingBytes(Names.ALL)));
        if (names != Names.ALL && !disk.unsyncedFolders().isEmpty()) {
            for (Names kept : List.of(Names.NONE, Names.LAST)) {
                cuts.add(PowerCut.losingBytes(kept));
                cuts.add(new PowerCut("", Tear.NOTHING, 0, true, kept));
            }
        }
        Map<String, Integer> unsynced = disk.unsyncedBytes();
        unsynced.forEach((file, bytes) -> {
            for (Tear tear : List.of(Tear.PREFIX, Tear.ZEROS, Tear.GARBAGE, Tear.HOLE)) {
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

    private static String advice(PowerCut cut) {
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
