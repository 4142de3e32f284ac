package proglog.storage.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import proglog.CorruptLogException;
import proglog.OffsetRange;
import proglog.storage.Damage;
import proglog.storage.Disk;
import proglog.storage.Frame;
import proglog.storage.SealedStore;
import proglog.storage.SegmentFiles;
import proglog.storage.StoreHeader;

/// The result of verifying every checksum and every index entry of a log. Immutable.
///
/// The files are only read. So a corrupt log can be verified, and one that another process has
/// open; the last write of that process may look torn.
///
/// @param segments the segments that could be read
/// @param findings everything unexpected in the files
record Verification(List<SegmentSummary> segments, List<Finding> findings) {

    /// The result in one word.
    enum Verdict {
        /// Every record is intact. There may be leftovers of a crash.
        WHOLE,
        /// A record or an index is corrupt or missing.
        DAMAGED,
        /// No corruption was found, but a file could not be read.
        UNREADABLE
    }

    /// All possible offsets.
    static final OffsetRange ALL = new OffsetRange(0, Long.MAX_VALUE);

    /// Verifies the segments in `directory` that may hold offsets of `range`.
    static Verification of(Disk disk, Path directory, OffsetRange range, LogVisitor visitor)
            throws IOException {
        LogDirectory listed = LogDirectory.list(directory);
        ListedStores stores = ListedStores.of(listed.segments());
        Verifier verifier = new Verifier(new ShrinkingFiles(disk), stores, range, visitor);
        if (range.equals(ALL) && Files.exists(directory.resolve(SealedStore.NAME))) {
            verifier.verifySealed(directory.resolve(SealedStore.NAME));
        }
        return verifier.verify(listed);
    }

    Verdict verdict() {
        if (has(Finding.Kind.DAMAGE)) {
            return Verdict.DAMAGED;
        }
        return has(Finding.Kind.UNREADABLE) ? Verdict.UNREADABLE : Verdict.WHOLE;
    }

    private boolean has(Finding.Kind kind) {
        return findings.stream().anyMatch(finding -> finding.kind() == kind);
    }

    /// The number of intact records.
    long records() {
        return segments.stream().mapToLong(SegmentSummary::records).sum();
    }

    /// From the first offset of the first segment to the end of the last.
    OffsetRange offsets() {
        return segments.isEmpty()
                ? new OffsetRange(0, 0)
                : new OffsetRange(
                        segments.getFirst().offsets().first(), segments.getLast().offsets().next());
    }

    /// One verification in progress. Not thread-safe.
    private static final class Verifier implements LogVisitor {

        private final Disk disk;
        private final ListedStores stores;
        private final OffsetRange range;
        private final LogVisitor visitor;
        private final List<SegmentSummary> summaries = new ArrayList<>();
        private final List<Finding> findings = new ArrayList<>();
        private Optional<Path> current = Optional.empty(); // the store that is being verified

        Verifier(Disk disk, ListedStores stores, OffsetRange range, LogVisitor visitor) {
            this.disk = disk;
            this.stores = stores;
            this.range = range;
            this.visitor = visitor;
        }

        void verifySealed(Path file) throws IOException {
            long position = SealedStore.START;
            try (SealedStore store = SealedStore.open(file)) {
                visitor.sealed(store);
                while (position < store.size()) {
                    Frame frame = store.frame(position);
                    frame(frame);
                    position = frame.end();
                }
            } catch (CorruptLogException _) {
                finding(
                        new Finding(
                                Finding.Kind.DAMAGE,
                                file,
                                SealedStore.damage(position),
                                "the compacted records from here on cannot be read"));
            }
        }

        Verification verify(LogDirectory directory) {
            directory.findings().forEach(this::finding);
            Map<SegmentFiles, StoreHeader> headers = headers(directory.segments());
            List<SegmentFiles> segments = withoutLeftovers(directory.segments(), headers);
            Optional<SegmentSummary> left = Optional.empty();
            for (int i = 0; i < segments.size(); i++) {
                boolean last = i == segments.size() - 1;
                long nextBase = last ? Long.MAX_VALUE : segments.get(i + 1).base();
                StoreHeader header = headers.get(segments.get(i));
                left =
                        header != null && isInRange(segments.get(i).base(), nextBase)
                                ? walk(segments.get(i), header, left, last)
                                : Optional.empty();
                left.ifPresent(summaries::add);
            }
            return new Verification(List.copyOf(summaries), List.copyOf(findings));
        }

        private Optional<SegmentSummary> walk(
                SegmentFiles files,
                StoreHeader header,
                Optional<SegmentSummary> left,
                boolean last) {
            current = Optional.of(files.store());
            SegmentCheck check = new SegmentCheck(disk, files, this);
            left.ifPresent(summary -> check.checkAdjacent(summary, header));
            return check.run(header, last);
        }

        private boolean isInRange(long base, long nextBase) {
            return base < range.next() && range.first() < nextBase;
        }

        private Map<SegmentFiles, StoreHeader> headers(List<SegmentFiles> segments) {
            Map<SegmentFiles, StoreHeader> headers = new HashMap<>();
            for (SegmentFiles files : segments) {
                new SegmentCheck(disk, files, this)
                        .header()
                        .ifPresent(header -> headers.put(files, header));
            }
            return headers;
        }

        /// The segments of the newest epoch: a crash may have interrupted a reset that was deleting
        /// the others.
        private List<SegmentFiles> withoutLeftovers(
                List<SegmentFiles> segments, Map<SegmentFiles, StoreHeader> headers) {
            int newest = headers.values().stream().mapToInt(StoreHeader::epoch).max().orElse(0);
            List<SegmentFiles> current = new ArrayList<>();
            for (SegmentFiles files : segments) {
                StoreHeader header = headers.get(files);
                if (header == null || header.epoch() == newest) {
                    current.add(files);
                } else {
                    finding(leftover(files, header, newest));
                }
            }
            return current;
        }

        private static Finding leftover(SegmentFiles files, StoreHeader header, int newest) {
            return new Finding(
                    Finding.Kind.LEFTOVER,
                    files.store(),
                    new Damage(24, "epoch " + newest, "epoch " + header.epoch()),
                    "from before a reset: deleted when the log is opened");
        }

        @Override
        public void segment(SegmentFiles files, StoreHeader header) {
            visitor.segment(files, header);
        }

        @Override
        public void frame(Frame frame) {
            visitor.frame(frame);
        }

        @Override
        public void finding(Finding found) {
            boolean isGone =
                    found.kind() != Finding.Kind.GONE
                            && (stores.isGone(found.file())
                                    || current.filter(stores::isGone).isPresent());
            Finding finding = isGone ? found.ofAFileThatIsGone() : found;
            findings.add(finding);
            visitor.finding(finding);
        }

        @Override
        public void segmentEnd(SegmentSummary summary) {
            visitor.segmentEnd(summary);
        }
    }
}
