package proglog.storage.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import proglog.LogRecord;
import proglog.OffsetRange;
import proglog.storage.Frame;

/// What a report prints of a log. Immutable.
///
/// @param frames whether it prints the frames
/// @param values whether it prints the records with their values
/// @param range the offsets that it prints
/// @param nested passes on the records inside a stored one
record ReportFilter(
        boolean frames,
        boolean values,
        OffsetRange range,
        BiConsumer<LogRecord, Consumer<NestedRecord>> nested) {

    boolean shows(Frame frame) {
        return frames
                && frame.firstOffset() < range.next()
                && range.first() < Math.max(frame.nextOffset(), frame.firstOffset() + 1);
    }

    /// The records of `frame` to print.
    List<LogRecord> records(Frame frame) {
        List<LogRecord> records = new ArrayList<>();
        if (values) {
            int place = frame.firstRecord();
            for (long offset = frame.firstOffset(); offset < frame.nextOffset(); offset++) {
                if (range.contains(offset)) {
                    records.add(frame.record(place, offset));
                }
                place = frame.after(place);
            }
        }
        return records;
    }
}
