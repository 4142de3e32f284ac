package proglog.storage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import proglog.CorruptLogException;
import proglog.Producers;

/// Opens all segments of a log and checks that they belong together. Not thread-safe.
///
/// Of a sealed segment only the index's footer is read; the last segment is read in full. So the
/// time depends on the size of a segment, not of the log.
final class LogLoader {

    /// An open log.
    ///
    /// @param segments all of them, the last one ready for appends
    /// @param producers the producers of the batches in the last segment
    /// @param lastTime when the last record was appended; 1970 when there is none
    record Loaded(Segments segments, Producers producers, Instant lastTime) {}

    private final Disk disk;
    private final Path directory;
    private final SegmentedLogConfig config;
    private final Producers producers = new Producers();

    private LogLoader(Disk disk, Path directory, SegmentedLogConfig config) {
        this.disk = disk;
        this.directory = directory;
        this.config = config;
    }

    /// Opens the log in `directory`, or creates it there.
    static Loaded load(Disk disk, Path directory, SegmentedLogConfig config) throws IOException {
        return new LogLoader(disk, directory, config).load();
    }

    private Loaded load() throws IOException {
        if (!hasSyncedNames()) {
            disk.syncDirectory(directory); // a crash may have come before the names were synced
            SegmentFiles.deleteTemporary(directory);
        }
        List<SegmentFiles> files = withoutLeftovers(SegmentFiles.list(directory));
        List<Segment> opened = new ArrayList<>();
        try {
            openAll(files, opened);
            return new Loaded(new Segments(opened), producers, lastTime(opened));
        } catch (IOException | RuntimeException e) {
            try {
                new Segments(opened).close();
            } catch (IOException closing) {
                e.addSuppressed(closing);
            }
            throw e;
        }
    }

    // A store gets its index only after its name is synced, and loses it before a truncation
    // replaces the store. Any other file may be of a change that was interrupted.
    private boolean hasSyncedNames() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            List<Path> found =
                    files.filter(file -> !file.endsWith(DirectoryLock.NAME)).sorted().toList();
            SegmentFiles only = new SegmentFiles(directory, config.firstOffset());
            return found.isEmpty() || found.equals(List.of(only.index(), only.store()));
        }
    }

    private void openAll(List<SegmentFiles> files, List<Segment> opened) throws IOException {
        if (files.isEmpty()) {
            // A segment of another log with the same 64 bits would pass for one of this log.
            StoreHeader header =
                    new StoreHeader(config.firstOffset(), new SecureRandom().nextLong(), 0);
            SegmentFiles first = new SegmentFiles(directory, config.firstOffset());
            opened.add(Segment.create(disk, first, header, config.maxIndexBytes()));
            return;
        }
        for (SegmentFiles sealed : files.subList(0, files.size() - 1)) {
            opened.add(openSealed(disk, sealed));
        }
        if (opened.size() > 1 && SegmentTail.replaces(opened.get(0), opened.get(1))) {
            opened.removeFirst().remove();
        }
        opened.add(openLast(files.getLast()));
        for (int i = 1; i < opened.size(); i++) {
            requireAdjacent(opened.get(i - 1), opened.get(i));
        }
    }

    static Segment openSealed(Disk disk, SegmentFiles files) throws IOException {
        Store store = Store.open(disk, files);
        try {
            Optional<IndexFooter> footer = IndexFooter.read(disk, files, store);
            if (footer.isEmpty()) {
                Recovery.rebuildIndex(disk, files, store).close();
                footer = IndexFooter.read(disk, files, store);
            }
            return Segment.sealed(disk, files, store, footer.orElseThrow());
        } catch (IOException | RuntimeException e) {
            store.close();
            throw e;
        }
    }

    private Segment openLast(SegmentFiles files) throws IOException {
        try (Store store = Store.open(disk, files)) {
            Optional<IndexFooter> footer = IndexFooter.read(disk, files, store);
            if (footer.isPresent()) { // a segment is sealed only when the next one exists
                throw new CorruptLogException(
                        "%s is missing: expected after offset %s, found nothing"
                                .formatted(
                                        new SegmentFiles(directory, footer.get().nextOffset())
                                                .store(),
                                        footer.get().nextOffset() - 1));
            }
        }
        return Recovery.openLast(disk, files, config.maxIndexBytes(), producers);
    }

    private static void requireAdjacent(Segment left, Segment right) {
        if (left.next() != right.base()) {
            throw new CorruptLogException(
                    "%s: expected a segment that ends before offset %s, found one that ends before %s; %s follows"
                            .formatted(
                                    left.store().path(),
                                    right.base(),
                                    left.next(),
                                    right.store().path().getFileName()));
        }
        long expected = left.store().header().logId();
        long found = right.store().header().logId();
        if (expected != found) {
            throw new CorruptLogException(
                    String.format(
                            Locale.ROOT,
                            "%s, position 16: expected log id 0x%016x, found 0x%016x, another"
                                    + " log's",
                            right.store().path(),
                            expected,
                            found));
        }
    }

    /// Deletes the segments of earlier epochs: a crash interrupted the reset that was deleting
    /// them.
    private List<SegmentFiles> withoutLeftovers(List<SegmentFiles> files) throws IOException {
        if (files.size() == 1) {
            return files;
        }
        List<Integer> epochs = new ArrayList<>();
        for (SegmentFiles each : files) {
            try (Store store = Store.open(disk, each)) {
                epochs.add(store.header().epoch());
            }
        }
        int newest = epochs.stream().mapToInt(Integer::intValue).max().orElse(0);
        List<SegmentFiles> current = new ArrayList<>();
        for (int i = 0; i < files.size(); i++) {
            if (epochs.get(i) == newest) {
                current.add(files.get(i));
            } else {
                files.get(i).delete(disk);
            }
        }
        return current;
    }

    private static Instant lastTime(List<Segment> segments) throws IOException {
        for (Segment segment : segments.reversed()) {
            Optional<Instant> time = segment.lastTime();
            if (time.isPresent()) {
                return time.get();
            }
        }
        return Instant.EPOCH;
    }
}
