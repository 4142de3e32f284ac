package proglog.topics.partition;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import proglog.OffsetRange;

/// Says where in a log the records with a timestamp from some time on may be. Producers choose the
/// timestamps, so they have no order. Thread-safe.
///
/// The index divides the log into spans, each with its greatest timestamp. To stay small, it merges
/// small neighbours: a search reads about a thousandth of the log.
final class TimeIndex {

    private static final int MAX_SPANS = 2048;
    private static final long SMALL_BYTES = 256 * 1024;

    private final LongSupplier firstIndex;
    private final RecentTimes recent = new RecentTimes();
    private final List<Span> spans = new ArrayList<>(); // guarded by this

    /// @param lastIndex in Raft's log
    private record Span(long first, long next, long lastIndex, long bytes, long latest) {

        Span join(Span after) {
            return new Span(
                    first,
                    after.next,
                    after.lastIndex,
                    bytes + after.bytes,
                    Math.max(latest, after.latest));
        }
    }

    /// @param firstIndex of Raft's log: retention has deleted the entries before it
    TimeIndex(LongSupplier firstIndex) {
        this.firstIndex = firstIndex;
    }

    /// Notes the next batch, which is the entry at `index`.
    synchronized void add(long index, OffsetRange offsets, int bytes, long latest) {
        recent.add(offsets.first(), latest);
        Span batch = new Span(offsets.first(), offsets.next(), index, bytes, latest);
        boolean isSmall = !spans.isEmpty() && spans.getLast().bytes() < SMALL_BYTES;
        spans.add(isSmall ? spans.removeLast().join(batch) : batch);
        if (spans.size() > MAX_SPANS) {
            shrink();
        }
    }

    RecentTimes recent() {
        return recent;
    }

    private void shrink() {
        long kept = firstIndex.getAsLong();
        if (spans.removeIf(span -> span.lastIndex() < kept)) {
            return;
        }
        // At least one pair is no larger than the average pair, and usually many are.
        long most = 2 * spans.stream().mapToLong(Span::bytes).sum() / MAX_SPANS;
        List<Span> before = List.copyOf(spans);
        spans.clear();
        for (Span span : before) {
            boolean fits = !spans.isEmpty() && spans.getLast().bytes() + span.bytes() <= most;
            spans.add(fits ? spans.removeLast().join(span) : span);
        }
    }

    /// The parts of the log that have a timestamp of `millis` or later, in order.
    synchronized List<OffsetRange> from(long millis) {
        return spans.stream()
                .filter(span -> span.latest() >= millis)
                .map(span -> new OffsetRange(span.first(), span.next()))
                .toList();
    }

    /// The greatest timestamp of each span. The record that had it may have been removed since.
    synchronized Map<OffsetRange, Long> bounds() {
        return spans.stream()
                .collect(
                        Collectors.toMap(
                                span -> new OffsetRange(span.first(), span.next()),
                                Span::latest,
                                Math::max));
    }

    synchronized void writeTo(DataOutput out) throws IOException {
        out.writeInt(spans.size());
        for (Span span : spans) {
            out.writeLong(span.first());
            out.writeLong(span.next());
            out.writeLong(span.lastIndex());
            out.writeLong(span.bytes());
            out.writeLong(span.latest());
        }
    }

    synchronized void readFrom(DataInput in) throws IOException {
        spans.clear();
        for (int left = in.readInt(); left > 0; left--) {
            spans.add(
                    new Span(
                            in.readLong(),
                            in.readLong(),
                            in.readLong(),
                            in.readLong(),
                            in.readLong()));
        }
    }
}
