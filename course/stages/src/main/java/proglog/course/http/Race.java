package proglog.course.http;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Phaser;
import java.util.stream.LongStream;
import proglog.course.Log;

/// What became of the records when several threads appended to a log as fast as they could.
///
/// @param appended how many appends were made
/// @param lost how many of these records are not at the offset that their append returned
/// @param example the steps that lost one of them; empty if none is lost
public record Race(int threads, long appended, long lost, List<String> example) {

    private static final int APPENDS = 200_000; // of all threads together

    /// Ends the race early for a log with slow appends, such as one that copies its list.
    private static final Duration LIMIT = Duration.ofSeconds(2);

    private static final long THREW = Long.MIN_VALUE;

    /// Lets `threads` threads append to `log`, and then reads every record.
    public static Race run(Log log, int threads) throws Exception {
        if (threads < 1 || threads > 1_000) {
            throw new IllegalArgumentException("a race has 1 to 1000 threads, not " + threads);
        }
        Phaser start = new Phaser(threads);
        List<Actor<long[]>> writers = new ArrayList<>();
        for (int i = 0; i < threads; i++) {
            int thread = i;
            writers.add(Actor.start(() -> append(log, thread, APPENDS / threads, start)));
        }
        try {
            List<long[]> offsets = new ArrayList<>();
            for (Actor<long[]> writer : writers) {
                offsets.add(writer.result(List.of(threads + " threads appended at the same time")));
            }
            return count(log, offsets);
        } finally {
            writers.forEach(Actor::close);
        }
    }

    private static long[] append(Log log, int thread, int count, Phaser start) throws IOException {
        LongStream.Builder offsets = LongStream.builder();
        start.arriveAndAwaitAdvance();
        long began = System.nanoTime();
        for (int i = 0; i < count && System.nanoTime() - began < LIMIT.toNanos(); i++) {
            try {
                offsets.add(log.append(Values.of(value(thread, i))));
            } catch (IndexOutOfBoundsException _) { // an ArrayList that two threads let grow
                offsets.add(THREW);
            }
        }
        return offsets.build().toArray();
    }

    private static Race count(Log log, List<long[]> offsets) throws IOException {
        long appended = 0;
        long lost = 0;
        Optional<List<String>> example = Optional.empty();
        for (int thread = 0; thread < offsets.size(); thread++) {
            for (int i = 0; i < offsets.get(thread).length; i++, appended++) {
                long offset = offsets.get(thread)[i];
                String value = Values.quoted(value(thread, i));
                String found = offset == THREW ? Values.NOTHING : read(log, offset);
                if (!found.equals(value) && lost++ == 0) {
                    example = Optional.of(steps(value, offset, found));
                }
            }
        }
        return new Race(offsets.size(), appended, lost, example.orElse(List.of()));
    }

    private static String read(Log log, long offset) throws IOException {
        try {
            return Values.read(log, offset);
        } catch (NullPointerException | IndexOutOfBoundsException _) { // the race left a hole
            return "a hole in the list";
        }
    }

    private static List<String> steps(String value, long offset, String found) {
        return offset == THREW
                ? List.of("append(%s) threw an IndexOutOfBoundsException".formatted(value))
                : List.of(
                        "append(%s) returned %s".formatted(value, offset),
                        "read(%s) found %s".formatted(offset, found));
    }

    private static String value(int thread, int number) {
        return "record " + number + " of thread " + thread;
    }

    @Override
    public String toString() {
        String summary =
                "%s %s appended %s records: %s are lost"
                        .formatted(threads, threads == 1 ? "thread" : "threads", appended, lost);
        return example.isEmpty() ? summary : summary + "\n  " + String.join("\n  ", example);
    }
}
