package proglog.course.consensus;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import proglog.course.Log;
import proglog.course.Steps;

/// A log in memory that can fail in the middle of a batch. For one thread only.
final class FailingLog implements Log {

    final List<String> records = new ArrayList<>();
    int room = -1; // values until it fails once; it does not if that is negative
    boolean hasFailed;
    private final Steps story;

    FailingLog(Steps story) {
        this.story = story;
    }

    @Override
    public long append(List<byte[]> values) throws IOException {
        story.require(
                !values.isEmpty(),
                "Log.append was called with no value, and it takes one or more.",
                "Append nothing if the log has all values of a command or a snapshot.");
        long first = end();
        for (byte[] value : values) {
            if (room-- == 0) {
                hasFailed = true;
                throw new IOException("No space left on device");
            }
            records.add(Values.text(value));
        }
        return first;
    }

    @Override
    public Optional<byte[]> read(long offset) {
        return offset < 0 || offset >= end()
                ? Optional.empty()
                : Optional.of(Values.of(records.get((int) offset)).getFirst());
    }

    @Override
    public long end() {
        return records.size();
    }

    @Override
    public boolean await(long offset, Duration timeout) {
        return offset < end(); // no other thread appends
    }

    @Override
    public void close() {
        throw story.story(
                "The machine closes the log, which later commands and reads still need.",
                "Whoever has opened the log closes it. Keep it out of a try with resources.",
                null);
    }
}
