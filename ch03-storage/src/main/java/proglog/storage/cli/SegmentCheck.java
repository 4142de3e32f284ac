package proglog.storage.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Locale;
import java.util.Optional;
import proglog.OffsetRange;
import proglog.storage.Damage;
import proglog.storage.DataFile;
import proglog.storage.Disk;
import proglog.storage.Index;
import proglog.storage.IndexFooter;
import proglog.storage.SegmentFiles;
import proglog.storage.Store;
import proglog.storage.StoreHeader;
import proglog.storage.UnsupportedVersionException;

/// Verifies the header, the frames and the index of a segment. Not thread-safe.
///
/// The index's footer is read before the store is opened. A sealed store does not grow, so the two
/// match even if another process seals the segment meanwhile.
final class SegmentCheck {

    private final Disk disk;
    private final SegmentFiles files;
    private final LogVisitor visitor;

    SegmentCheck(Disk disk, SegmentFiles files, LogVisitor visitor) {
        this.disk = disk;
        this.files = files;
        this.visitor = visitor;
    }

    /// The header. Empty when it is corrupt or cannot be read, which is reported to the visitor.
    Optional<StoreHeader> header() {
        try (DataFile file = disk.open(files.store(), StandardOpenOption.READ)) {
            return header(file);
        } catch (UnsupportedVersionException e) {
            unreadable(e);
        } catch (IOException e) {
            failed(e);
        }
        return Optional.empty();
    }

    private Optional<StoreHeader> header(DataFile file) throws IOException {
        int length = (int) Math.min(file.size(), StoreHeader.BYTES);
        byte[] bytes = new byte[length];
        file.read(bytes, 0, length, 0);
        Optional<Damage> damage =
                length < StoreHeader.BYTES
                        ? Optional.of(
                                new Damage(
                                        0,
                                        "a header of %s bytes".formatted(StoreHeader.BYTES),
                                        length + " bytes"))
                        : StoreHeader.damage(bytes);
        if (damage.isEmpty()) {
            StoreHeader header = StoreHeader.decode(bytes, files.store());
            if (header.base() == files.base()) {
                return Optional.of(header);
            }
            damage = Optional.of(new Damage(8, "base " + files.base(), "base " + header.base()));
        }
        damage(files.store(), damage.get(), "its frames cannot be checked");
        return Optional.empty();
    }

    /// Verifies frames and index. `last` says that no other segment was found after this one. Empty
    /// when the files cannot be read.
    Optional<SegmentSummary> run(StoreHeader header, boolean last) {
        visitor.segment(files, header);
        try {
            Optional<IndexFooter> footer = IndexFooter.read(disk, files);
            try (Store store = Store.openToRead(disk, files)) {
                Optional<IndexFooter> matching = footer.filter(f -> f.matches(store));
                footer.filter(f -> !f.matches(store)).ifPresent(f -> foreign(f, store));
                try (IndexCheck index = IndexCheck.open(disk, files, matching, visitor::finding)) {
                    boolean sealed = matching.isPresent();
                    // The index goes first when a log deletes the segments from this one on.
                    boolean end =
                            last
                                    && (!sealed
                                            || (Files.notExists(following(matching.get()))
                                                    && Files.exists(files.index())));
                    SegmentSummary summary =
                            new StoreCheck(files, store, end && !sealed, index, visitor)
                                    .run(sealed);
                    visitor.segmentEnd(summary);
                    if (sealed && end) {
                        followerMissing(summary);
                    }
                    return Optional.of(summary);
                }
            }
        } catch (IOException e) {
            failed(e);
            return Optional.empty();
        }
    }

    private Path following(IndexFooter footer) {
        return new SegmentFiles(files.directory(), footer.nextOffset()).store();
    }

    private void followerMissing(SegmentSummary summary) {
        damage(
                new SegmentFiles(files.directory(), summary.offsets().next()).store(),
                new Damage(
                        0, "a segment after offset " + (summary.offsets().next() - 1), "no file"),
                "its records are lost");
    }

    private void foreign(IndexFooter footer, Store store) {
        damage(
                files.index(),
                new Damage(
                        (long) footer.entries() * Index.ENTRY_BYTES,
                        String.format(
                                Locale.ROOT,
                                "the footer of base %s, %s bytes, log 0x%016x",
                                files.base(),
                                store.size(),
                                store.header().logId()),
                        String.format(
                                Locale.ROOT,
                                "base %s, %s bytes, log 0x%016x",
                                footer.base(),
                                footer.storeSize(),
                                footer.logId())),
                "rebuilt when the log is opened");
    }

    void damage(Path file, Damage damage, String consequence) {
        visitor.finding(new Finding(Finding.Kind.DAMAGE, file, damage, consequence));
    }

    /// Checks that this segment follows `left`.
    void checkAdjacent(SegmentSummary left, StoreHeader header) {
        if (left.endKnown() && left.offsets().next() != files.base()) {
            OffsetRange offsets = left.offsets();
            damage(
                    left.files().store(),
                    new Damage(
                            left.bytes(),
                            "an end before offset " + files.base(),
                            "one before " + offsets.next()),
                    files.store().getFileName() + " does not follow it");
        }
        if (left.header().logId() != header.logId()) {
            damage(
                    files.store(),
                    new Damage(
                            16,
                            String.format(Locale.ROOT, "log id 0x%016x", left.header().logId()),
                            String.format(Locale.ROOT, "0x%016x", header.logId())),
                    "it belongs to another log");
        }
    }

    private void failed(IOException failure) {
        if (failure instanceof NoSuchFileException && Files.notExists(files.store())) {
            finding(
                    Finding.Kind.GONE,
                    "the file that was listed",
                    "none",
                    "deleted meanwhile, probably by retention");
        } else {
            unreadable(failure);
        }
    }

    private void unreadable(Exception failure) {
        finding(
                Finding.Kind.UNREADABLE,
                "a file to read",
                String.valueOf(failure.getMessage()),
                "not checked");
    }

    private void finding(Finding.Kind kind, String expected, String found, String consequence) {
        visitor.finding(
                new Finding(kind, files.store(), new Damage(0, expected, found), consequence));
    }
}
