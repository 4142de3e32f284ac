package proglog.topics.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.limits.LogThrottle;
import proglog.storage.DurableFiles;
import proglog.storage.SteadyTime;
import proglog.text.FailureText;

/// The file `clock` in a node's data directory, by which a single node notices that it starts with
/// another time than it has stopped with. Thread-safe.
///
/// ```text
///   <trusted time> <claimed time> <length of the trial>\n        see SteadyTime
/// ```
///
/// It is replaced in one step. A node that has lost it goes on from its first start, and so deletes
/// late.
public final class ClockFile {

    private static final Logger logger = LoggerFactory.getLogger(ClockFile.class);
    private static final Duration PERIOD = SteadyTime.TOLERANCE.dividedBy(2);
    private static final Pattern LINE = Pattern.compile("(\\d{1,15}) (\\d{1,15}) (\\d{1,15})\n");

    private final Path path;
    private final LogThrottle failedWrites = LogThrottle.oncePer(Duration.ofHours(1), logger::warn);

    public ClockFile(Path data) {
        this.path = data.resolve("clock");
    }

    /// Empty if the file is missing, corrupt or unreadable. A node reads it once, at its start.
    public Optional<SteadyTime> read() {
        try {
            Matcher line = LINE.matcher(Files.readString(path));
            if (!line.matches()) {
                return ignored("it is corrupt");
            }
            return Optional.of(
                    new SteadyTime(
                            Long.parseLong(line.group(1)),
                            Long.parseLong(line.group(2)),
                            Long.parseLong(line.group(3))));
        } catch (NoSuchFileException _) { // a new node
            return Optional.empty();
        } catch (IOException failure) {
            return ignored(FailureText.of(failure));
        }
    }

    private Optional<SteadyTime> ignored(String reason) {
        logger.warn("cannot read {}, so this node may delete expired data late: {}", path, reason);
        return Optional.empty();
    }

    void write(SteadyTime time) {
        try {
            DurableFiles.replace(
                    path,
                    time.trustedMillis()
                            + " "
                            + time.claimedMillis()
                            + " "
                            + time.lastedMillis()
                            + "\n");
        } catch (IOException failure) {
            failedWrites.log(
                    "cannot write %s, so this node may delete expired data late after a restart: %s"
                            .formatted(path, FailureText.of(failure)));
        }
    }

    /// The main loop of a thread that may block on the disk.
    public void keep(ClusterClock clock) throws InterruptedException {
        while (true) {
            Thread.sleep(PERIOD);
            write(clock.own());
        }
    }
}
