package proglog.security;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.background.BackgroundThread;
import proglog.text.VisibleText;

/// A value that is parsed from a set of files, and parsed again when they change. Thread-safe.
///
/// The files are read as a set. If the parser rejects a change, such as a half-written file or a
/// new key without its certificate, the old value stays in effect and one line is logged. The class
/// compares contents and not modification times, so it also notices a renamed file, a changed
/// symbolic link, and a change within one tick of the file system's clock.
final class ReloadedFiles<T> implements AutoCloseable {

    /// How often the files are checked.
    static final Duration PERIOD = Duration.ofSeconds(1);

    private static final Logger logger = LoggerFactory.getLogger(ReloadedFiles.class);

    private final List<Path> files;
    private Parser<T> parser; // guarded by this
    private final BackgroundThread thread;
    private FileContents seen; // at the last check; guarded by this
    private boolean isRejected; // the parser rejected `seen`; guarded by this
    private @Nullable String lastFailure; // of the last check; guarded by this
    private volatile T current; // written by check()

    /// Parses the contents of the files.
    @FunctionalInterface
    interface Parser<T> {

        /// Throws an `IOException` that names the invalid file and says what is wrong.
        T parse(FileContents contents) throws IOException;
    }

    private ReloadedFiles(
            List<Path> files, Parser<T> parser, Duration period, FileContents seen, T current) {
        this.files = files;
        this.parser = parser;
        this.seen = seen;
        this.current = current;
        // This is a platform thread. On a busy server, calls could starve a virtual thread, and a
        // revoked permission would stay in effect.
        this.thread =
                new BackgroundThread(
                        Thread.ofPlatform().daemon().name("reload " + files), () -> poll(period));
    }

    /// Reads the files for the first time, which must succeed, and then again every [#PERIOD].
    static <T> ReloadedFiles<T> open(List<Path> files, Parser<T> parser) throws IOException {
        return open(files, parser, PERIOD);
    }

    static <T> ReloadedFiles<T> open(List<Path> files, Parser<T> parser, Duration period)
            throws IOException {
        FileContents contents = FileContents.read(files);
        var reloaded =
                new ReloadedFiles<>(
                        List.copyOf(files), parser, period, contents, parser.parse(contents));
        reloaded.thread.start();
        return reloaded;
    }

    /// The value of the newest valid contents.
    T current() {
        return current;
    }

    /// Checks the files for changes now; true if a new value is in effect.
    synchronized boolean check() {
        try {
            FileContents contents = FileContents.read(files);
            lastFailure = null;
            if (contents.equals(seen)) {
                return false;
            }
            seen = contents; // before parsing: invalid contents are parsed and logged only once
            isRejected = true;
            current = parser.parse(contents);
            isRejected = false;
            logger.info("{} changed and is in force", names());
            return true;
        } catch (IOException failure) {
            logOnce(String.valueOf(failure.getMessage()));
            return false;
        }
    }

    /// From now on, `change` of the parser is the parser.
    synchronized void parseBy(UnaryOperator<Parser<T>> change) {
        parser = change.apply(parser);
    }

    /// Lets a parser that rejects a change put a part of it in effect.
    synchronized void use(T value) {
        current = value;
    }

    /// Makes the next check parse the files, even if they have not changed.
    synchronized void parseAgain() {
        seen = new FileContents(Map.of());
    }

    /// Whether the value matched the files at the last check.
    synchronized boolean isNewest() {
        return !isRejected && lastFailure == null;
    }

    private void logOnce(String reason) {
        if (!Objects.equals(reason, lastFailure)) {
            lastFailure = reason;
            logger.warn(
                    "{} changed but is invalid; the old contents stay in force: {}",
                    names(),
                    VisibleText.brief(reason));
        }
    }

    private void poll(Duration period) throws InterruptedException {
        while (true) {
            Thread.sleep(period);
            check();
        }
    }

    /// Stops checking the files. The current value remains available.
    @Override
    public void close() {
        thread.close();
    }

    private String names() {
        return files.stream()
                .map(file -> VisibleText.brief(file.toString()))
                .collect(Collectors.joining(", "));
    }
}
