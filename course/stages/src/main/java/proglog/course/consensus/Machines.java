package proglog.course.consensus;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import proglog.Bytes;
import proglog.consensus.StateMachine;
import proglog.course.Log;
import proglog.course.Steps;

/// Plays Raft's part for the reader's state machines, and knows what each call must leave in a
/// node's log. For one thread only.
final class Machines extends Steps {

    private static final String COUNT =
            "Return the offset of the command's first value. Raft's index is not an offset: count"
                    + " the values that were applied.";
    private static final String FORMAT =
            "\nA value may have any bytes and any length, and a command any number of values. Write"
                    + " counts and lengths as ints, and keep no command in memory.";
    private static final String REPLAY =
            "After a restart Raft applies commands again. Count the applied values from 0, and"
                    + " append only those whose offsets the log does not have.\nA crash can leave a"
                    + " part of a batch in the log. Decide for each value.";
    private static final String SNAPSHOT =
            "restore must leave the log with all records of the snapshot, each once, and set the"
                + " count of applied values to their number. The log may be further than the"
                + " machine, so the snapshot must count only the applied values.\n"
                + "Does snapshot flush what it has buffered, and change nothing? A stream may give"
                + " fewer bytes than were asked for: read with readFully or readNBytes.";

    /// @param first the offset of its first value
    /// @param end the offset after its last one
    private record Command(long index, Bytes bytes, int first, int end) {}

    /// @param commands how many it covers
    record Snapshot(int number, Bytes bytes, int commands) {}

    private interface Call {
        void run() throws IOException;
    }

    final List<Snapshot> snapshots = new ArrayList<>();
    final List<String> records = new ArrayList<>(); // of all commands
    private final Function<Log, StateMachine<Long>> factory;
    private final Function<List<byte[]>, Bytes> encoder;
    private final List<Command> commands = new ArrayList<>();

    Machines(Function<Log, StateMachine<Long>> factory, Function<List<byte[]>, Bytes> encoder) {
        this.factory = factory;
        this.encoder = encoder;
    }

    Node start(String name) {
        return new Node(name);
    }

    /// Makes the next command, so many indexes after the last one.
    void commit(long gap, List<String> values) {
        Bytes bytes = encoder.apply(Values.of(values));
        require(
                !bytes.isEmpty() && bytes.byteAt(0) >= 0,
                "The command for %s does not begin with a byte from 0 to 127."
                        .formatted(Values.shown(values)),
                "Raft keeps the other bytes for itself. A count that is an int will do.");
        long index = gap + (commands.isEmpty() ? 0 : commands.getLast().index());
        commands.add(new Command(index, bytes, records.size(), records.size() + values.size()));
        records.addAll(values);
    }

    /// A machine and its log. Each call is a step of the story.
    final class Node {

        private final String name;
        private final FailingLog log = new FailingLog(Machines.this);
        private StateMachine<Long> machine = factory.apply(log);
        private int applied; // commands
        private int stored; // records
        private String advice = COUNT;

        private Node(String name) {
            this.name = name;
        }

        boolean isBehind() {
            return applied < commands.size();
        }

        void applyAll() {
            while (isBehind()) {
                apply();
            }
        }

        void apply() {
            Command command = commands.get(applied++);
            String values = Values.shown(records.subList(command.first(), command.end()));
            step("`%s` applies %s, at index %s.".formatted(name, values, command.index()));
            String help = advice + FORMAT;
            Bytes bytes = Bytes.wrap(command.bytes().toByteArray());
            var first = new AtomicReference<@Nullable Long>();
            store("apply", () -> first.set(machine.apply(command.index(), bytes)), help);
            require(
                    log.hasFailed || Objects.equals(first.get(), (long) command.first()),
                    "apply returns `%s`, but the command's first value has offset %s."
                            .formatted(first, command.first()),
                    help);
        }

        void restart() {
            step("`%s` starts again. Its log has %s.".formatted(name, Values.shown(log.records)));
            machine = factory.apply(log);
            applied = 0;
            advice = REPLAY;
        }

        void failAfter(int values) {
            step("The log of `%s` will fail once, after %s more values.".formatted(name, values));
            log.room = values;
        }

        Snapshot snapshot() {
            int number = snapshots.size() + 1;
            step("`%s` takes snapshot %s.".formatted(name, number));
            var bytes = new ByteArrayOutputStream();
            store("snapshot", () -> machine.snapshot(bytes), SNAPSHOT);
            snapshots.add(new Snapshot(number, Bytes.wrap(bytes.toByteArray()), applied));
            return snapshots.getLast();
        }

        /// Its stream gives at most `most` bytes at a time.
        void restore(Snapshot snapshot, int most) {
            String slowly = most < Integer.MAX_VALUE ? ", %s bytes at a time".formatted(most) : "";
            step("`%s` restores snapshot %s%s.".formatted(name, snapshot.number(), slowly));
            applied = snapshot.commands();
            advice = SNAPSHOT;
            InputStream source = trickle(snapshot.bytes().toByteArray(), most);
            store("restore", () -> machine.restore(source), SNAPSHOT + FORMAT);
        }

        // Afterwards the log has all applied records. If the log has failed, the node restarts.
        private void store(String method, Call call, String help) {
            log.hasFailed = false;
            boolean hasThrown = false;
            try {
                call.run();
            } catch (UnsupportedOperationException unwritten) {
                throw unwritten;
            } catch (IOException | RuntimeException e) {
                if (!log.hasFailed) {
                    throw story("%s throws `%s`.".formatted(method, e), help, e);
                }
                hasThrown = true;
            }
            require(
                    hasThrown || !log.hasFailed,
                    method + " returns, although the log has failed.",
                    "A node that has skipped a command gives other offsets than the others. Let the"
                            + " exception of the log out, unchecked from apply, to stop the node.");
            int end = Math.max(stored, applied == 0 ? 0 : commands.get(applied - 1).end());
            end = log.hasFailed ? Math.min(end, (int) log.end()) : end;
            List<String> found = log.records.subList(stored, log.records.size());
            List<String> wanted = records.subList(stored, end);
            require(
                    found.equals(wanted),
                    "From offset %s on, the log of `%s` has `%s`, and should have `%s`."
                            .formatted(stored, name, Values.shown(found), Values.shown(wanted)),
                    help);
            stored = end;
            if (log.hasFailed) {
                restart();
            }
        }
    }

    // It gives and skips few bytes at a time, and has none available, as any stream may.
    private static InputStream trickle(byte[] bytes, int most) {
        InputStream source = new ByteArrayInputStream(bytes);
        return new InputStream() {
            @Override
            public int read() throws IOException {
                return source.read();
            }

            @Override
            public int read(byte[] target, int offset, int length) throws IOException {
                return source.read(target, offset, Math.min(length, most));
            }

            @Override
            public long skip(long count) throws IOException {
                return source.skip(Math.min(count, most));
            }
        };
    }
}
