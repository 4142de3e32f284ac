package proglog.course.storage;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.stream.Collectors.joining;
import static proglog.course.storage.History.quoted;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import proglog.course.Log;
import proglog.course.Story;
import proglog.course.disk.Operation;
import proglog.course.disk.SimulatedDisk;

/// One process that uses the log. Each method throws a [Story] if the log breaks a promise. For
/// many threads, once the log is open.
final class Run implements AutoCloseable {

    /// A call has thrown an `IOException`, as a log may on a bad disk.
    private static final class Refusal extends Exception {

        Refusal(Throwable cause) {
            super(cause);
        }
    }

    private final Subject subject;
    private final SimulatedDisk disk;
    private final Path folder;
    private final History history;
    private final String advice;

    // Under the disk's lock, so that a moment has the history that belongs to its disk.
    private final Map<Thread, String> callers = new LinkedHashMap<>();
    private final List<Operation> operations = new ArrayList<>();
    private final List<Moment> moments = new ArrayList<>();
    private boolean keepsMoments;

    private volatile @Nullable Log log;

    Run(Subject subject, SimulatedDisk disk, Path folder, History history, String advice) {
        this.subject = subject;
        this.disk = disk;
        this.folder = folder;
        this.history = history;
        this.advice = advice;
        disk.watch(this::note);
    }

    SimulatedDisk disk() {
        return disk;
    }

    Path folder() {
        return folder;
    }

    History history() {
        return history;
    }

    /// From now on, keeps the moment after each operation and after each answer.
    void keepMoments() {
        synchronized (disk) {
            keepsMoments = true;
        }
    }

    List<Moment> moments() {
        synchronized (disk) {
            return List.copyOf(moments);
        }
    }

    /// How many syncs have succeeded so far.
    long syncs() {
        synchronized (disk) {
            return operations.stream().filter(done -> done.kind() == Operation.Kind.SYNC).count();
        }
    }

    Moment now() {
        synchronized (disk) {
            return new Moment(disk.copy(), history.copy());
        }
    }

    private void note(Operation operation) {
        operations.add(operation);
        String only = callers.size() == 1 ? callers.values().iterator().next() : "The log";
        tell(callers.getOrDefault(Thread.currentThread(), only), operation.toString());
    }

    private void tell(String who, String deed) {
        synchronized (disk) {
            history.say(who, deed);
            if (keepsMoments) {
                moments.add(now());
            }
        }
    }

    /// Opens the log, and reads all of it.
    void open() {
        openUnread();
        List<String> values = verify();
        synchronized (disk) {
            history.settle(values);
            String last = values.isEmpty() ? "" : ", up to " + quoted(values.getLast());
            tell("open", "returns a log of " + records(values.size()) + last);
        }
    }

    /// Opens the log, and reads nothing.
    void openUnread() {
        try {
            openOrRefuse();
        } catch (Refusal e) {
            throw story("The log does not open.", e);
        }
    }

    /// Opens the log and reads nothing. Returns false if it refuses with an `IOException`.
    boolean tryOpen() {
        try {
            openOrRefuse();
            return true;
        } catch (Refusal _) {
            return false;
        }
    }

    private void openOrRefuse() throws Refusal {
        log = call("open", () -> subject.opener().open(folder, subject.segmentBytes()));
    }

    void append(String... values) {
        append(UnaryOperator.identity(), values);
    }

    /// The same, but the log gets this view of the values.
    void append(UnaryOperator<List<byte[]>> view, String... values) {
        try {
            appendOrRefuse(List.of(values), view);
        } catch (Refusal e) {
            throw story("An append fails on a disk that works.", e);
        }
    }

    /// Returns false if the log refuses with an `IOException`.
    boolean tryAppend(String... values) {
        try {
            appendOrRefuse(List.of(values), UnaryOperator.identity());
            return true;
        } catch (Refusal _) {
            return false;
        }
    }

    private void appendOrRefuse(List<String> values, UnaryOperator<List<byte[]>> view)
            throws Refusal {
        String name =
                values.stream()
                        .limit(3)
                        .map(History::quoted)
                        .collect(joining(", ", "append(", values.size() > 3 ? ", ...)" : ")"));
        List<byte[]> bytes = values.stream().map(value -> value.getBytes(ISO_8859_1)).toList();
        long least = history.end();
        history.begin(values);
        long first = call(name, () -> log().append(view.apply(bytes)));
        synchronized (disk) {
            boolean isFree = first >= least && history.promised(first).isEmpty();
            history.acknowledge(first, values);
            tell(name, "returns " + first);
            if (!isFree
                    || (history.isAllAnswered()
                            && first > 0
                            && history.promised(first - 1).isEmpty())) {
                throw story("An append does not return the offset of its first record.");
            }
        }
    }

    /// Reads the whole log, while no append runs, and returns its values.
    List<String> verify() {
        long end = end();
        List<String> values = new ArrayList<>();
        for (long offset = 0; offset < Math.max(end, history.end()); offset++) {
            Optional<String> found = read(offset);
            Optional<String> promised = history.promised(offset);
            if (promised.isPresent()) {
                requirePromised(offset, found);
            } else if (found.isEmpty() || !history.mayFollow(values, found.get())) {
                history.say(
                        "end() is %s, and read(%s) returns %s."
                                .formatted(end, offset, shown(found)));
                throw story("The log has a record that does not belong there.");
            }
            values.add(found.orElseThrow());
        }
        if (end != values.size()) {
            history.say("end() is %s, but the log has %s.".formatted(end, records(values.size())));
            throw story("The log's end is not the offset after its last record.");
        }
        return values;
    }

    /// Reads a few records from all parts of a long log, from its last one backwards.
    void verifySome() {
        for (long offset = history.end() - 1; offset >= 0; offset -= 4_999) {
            verify(offset);
        }
    }

    /// Reads a record that the log has promised.
    void verify(long offset) {
        requirePromised(offset, read(offset));
    }

    /// The same, but the log may refuse with an `IOException`.
    void verifyUnlessRefused(long offset) {
        try {
            requirePromised(offset, readOrRefuse(offset));
        } catch (Refusal _) {
            // The log has reported the damage.
        }
    }

    private void requirePromised(long offset, Optional<String> found) {
        Optional<String> promised = history.promised(offset);
        if (!found.equals(promised)) {
            history.say(
                    "read(%s) returns %s instead of %s."
                            .formatted(offset, shown(found), shown(promised)));
            throw story(
                    found.isEmpty()
                            ? "The log has lost a record that it had acknowledged or shown."
                            : "The log returns a wrong value.");
        }
    }

    Optional<String> read(long offset) {
        try {
            return readOrRefuse(offset);
        } catch (Refusal e) {
            throw story("A record cannot be read.", e);
        }
    }

    private Optional<String> readOrRefuse(long offset) throws Refusal {
        return call(
                "read(" + offset + ")",
                () -> log().read(offset).map(bytes -> new String(bytes, ISO_8859_1)));
    }

    long end() {
        return succeed("end()", () -> log().end());
    }

    boolean await(long offset, Duration timeout) {
        return succeed("await(" + offset + ")", () -> log().await(offset, timeout));
    }

    /// Closes the log as a program does that ends in good order.
    void stop() {
        succeed("close", this::closeLog);
        tell("close", "returns");
        if (!disk.openFiles().isEmpty()) {
            throw history.story(
                    "After close, this is still open: "
                            + disk.openFiles().stream().distinct().toList(),
                    "Is every channel and stream closed, by close or by a try with resources? The"
                            + " stream of Files.list holds a file descriptor, too.");
        }
    }

    /// Closes the log if it is open, whether that works or not.
    @Override
    public void close() {
        disk.faults().releaseSyncs();
        try {
            subject.watchdog().watch("close", history, this::closeLog);
        } catch (Exception _) {
            // The check is over, and may have broken the disk.
        }
    }

    private boolean closeLog() throws IOException {
        Log open = log;
        log = null;
        if (open != null) {
            open.close();
        }
        return true;
    }

    /// Makes a call of the reader's code. Returns nothing if the call throws an `IOException`.
    <T> Optional<T> attempt(String name, Callable<T> call) {
        try {
            return Optional.of(call(name, call));
        } catch (Refusal _) {
            return Optional.empty();
        }
    }

    /// Makes a call of the reader's code that must not fail.
    <T> T succeed(String name, Callable<T> call) {
        try {
            return call(name, call);
        } catch (Refusal e) {
            throw story("A call fails on a disk that works.", e);
        }
    }

    private <T> T call(String name, Callable<T> call) throws Refusal {
        synchronized (disk) {
            callers.put(Thread.currentThread(), name);
        }
        try {
            return subject.watchdog().watch(name, history, call);
        } catch (UnsupportedOperationException e) {
            throw e; // a blank of the starter, or what the disk cannot simulate
        } catch (Exception | OutOfMemoryError | StackOverflowError e) {
            String said = e.getMessage() == null ? "" : " (" + e.getMessage() + ")";
            tell(
                    name,
                    "throws "
                            + e.getClass().getSimpleName()
                            + said
                            + Watchdog.place(e.getStackTrace()));
            if (e instanceof IOException || e instanceof UncheckedIOException) {
                throw new Refusal(e);
            }
            throw story("The log throws " + e.getClass().getSimpleName() + ".", e);
        } finally {
            synchronized (disk) {
                callers.remove(Thread.currentThread());
            }
        }
    }

    Story story(String broken) {
        return history.story(broken, advice);
    }

    private Story story(String broken, Throwable cause) {
        Story story = story(broken);
        story.initCause(cause instanceof Refusal ? cause.getCause() : cause);
        return story;
    }

    Log log() {
        return Objects.requireNonNull(log, "the log is not open");
    }

    private static String shown(Optional<String> value) {
        return value.map(History::quoted).orElse("nothing");
    }

    private static String records(int count) {
        return count + (count == 1 ? " record" : " records");
    }
}
