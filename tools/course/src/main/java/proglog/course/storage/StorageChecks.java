package proglog.course.storage;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import proglog.course.Log;

/// What the checks of all stages of chapter 3 share.
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
public abstract class StorageChecks {

    /// Of one length, so that a new frame fits exactly in the place of an old one.
    static final List<String> FRUIT = List.of("apple", "berry", "cocoa", "dates", "elder");

    private static final int ROOMY_SEGMENT_BYTES = 1 << 14;

    @RegisterExtension final Watchdog watchdog = new Watchdog();

    /// Opens the log that is checked.
    protected abstract Log open(Path folder, int segmentBytes) throws IOException;

    /// The log, with room for all the short values of a check in its first segment.
    final Subject subject() {
        return subject(ROOMY_SEGMENT_BYTES);
    }

    final Subject subject(int segmentBytes) {
        return new Subject(this::open, watchdog, segmentBytes);
    }

    /// A value that begins with its number, and goes on with bytes that cannot be compressed.
    static String value(int number, int bytes) {
        StringBuilder value = new StringBuilder("record number " + number + " ");
        Random random = new Random(number);
        while (value.length() < bytes) {
            value.append((char) random.nextInt(256));
        }
        return value.toString();
    }
}
