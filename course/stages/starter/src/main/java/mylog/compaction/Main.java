package mylog.compaction;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import proglog.course.storage.KeyedLog;
import proglog.course.storage.KeyedRecord;

/// `./learn run compaction ann=1 -bob compact` sets `ann`, deletes `bob`, and compacts the log in
/// `data/3i` with a horizon beyond all tombstones. Every run ends by printing the log.
public final class Main {

    private static final int SEGMENT_BYTES = 1024;

    private Main() {}

    public static void main(String[] arguments) throws IOException {
        try (KeyedLog log = CompactedLog.open(Path.of("data", "3i"), SEGMENT_BYTES)) {
            for (String word : arguments) {
                apply(word, log);
            }
            Optional<KeyedRecord> next = log.readFrom(0);
            while (next.isPresent()) {
                System.out.println(next.get());
                next = log.readFrom(next.get().offset() + 1);
            }
        }
    }

    private static void apply(String word, KeyedLog log) throws IOException {
        String[] parts = word.split("=", 2);
        if (parts.length == 2) {
            log.append(parts[0], Optional.of(parts[1]));
        } else if (word.startsWith("-")) {
            log.append(word.substring(1), Optional.empty());
        } else if (word.equals("compact")) {
            log.compact(Long.MAX_VALUE);
        } else {
            System.err.println("stopped at '" + word + "': expected KEY=VALUE, -KEY or compact");
            System.exit(2);
        }
    }
}
