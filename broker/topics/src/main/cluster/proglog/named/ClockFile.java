package proglog.named;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.storage.SteadyTime;

/// The file `clock` in a node's data directory, by which a single node notices that it starts with
/// another time than it has stopped with. Immutable.
///
/// ```text
///   <trusted time> <claimed time> <length of the trial>\n        see SteadyTime
/// ```
///
/// It is not synced. A node that has lost it goes on from its first start, and so deletes late.
record ClockFile(Path data) {

    private static final Logger logger = LoggerFactory.getLogger(ClockFile.class);
    private static final Duration PERIOD = SteadyTime.TOLERANCE.dividedBy(2);
    private static final Pattern LINE = Pattern.compile("(\\d{1,15}) (\\d{1,15}) (\\d{1,15})\n");

    private Path path() {
        return data.resolve("clock");
    }

    /// Empty if the file is missing, incomplete or unreadable.
    Optional<SteadyTime> read() {
        try {
            return Optional.of(LINE.matcher(Files.readString(path())))
                    .filter(Matcher::matches)
                    .map(line ->
                            new SteadyTime(
                                    Long.parseLong(line.group(1)),
                                    Long.parseLong(line.group(2)),
                                    Long.parseLong(line.group(3))));
        } catch (IOException failure) {
            logger.debug("{} cannot be read", path(), failure);
            return Optional.empty();
        }
    }

    void write(SteadyTime time) {
        try {
            Files.writeString(
                    path(),
                    time.trustedMillis()
                            + " "
                            + time.claimedMillis()
                            + " "
                            + time.lastedMillis()
                            + "\n");
        } catch (IOException failure) { // a full or failing disk has warnings of its own
            logger.debug("{} cannot be written", path(), failure);
        }
    }

    /// The main loop of a thread that may block on the disk.
    void keep(ClusterClock clock) throws InterruptedException {
        while (true) {
            Thread.sleep(PERIOD);
            write(clock.own());
        }
    }
}
