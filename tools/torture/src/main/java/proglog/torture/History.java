package proglog.torture;

import java.io.BufferedWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// Records all operations of clients, in memory and, one a line, in a file. For many threads.
final class History implements AutoCloseable {

    private final long began = System.nanoTime();
    private final BufferedWriter file;
    private final List<Operation> operations = new ArrayList<>(); // guarded by this

    private History(BufferedWriter file) {
        this.file = file;
    }

    /// Creates a history that also writes to `file`.
    static History open(Path file) throws IOException {
        return new History(Files.newBufferedWriter(file));
    }

    /// Nanoseconds since the start of the run.
    long now() {
        return System.nanoTime() - began;
    }

    synchronized void add(Operation operation) {
        operations.add(operation);
        line(operation.toString());
    }

    /// Writes an event that is no operation of a client.
    synchronized void note(String event) {
        line(String.format(Locale.ROOT, "%.3f s: %s", now() / 1e9, event));
        try {
            file.flush(); // for those who watch a run, or end it
        } catch (IOException failure) {
            throw new UncheckedIOException("the history cannot be written", failure);
        }
    }

    private void line(String text) {
        try {
            file.write(text);
            file.newLine();
        } catch (IOException failure) {
            throw new UncheckedIOException("the history cannot be written", failure);
        }
    }

    /// All appends so far.
    synchronized List<Operation.Append> appends() {
        return only(Operation.Append.class);
    }

    /// All linearizable reads so far.
    synchronized List<Operation.Read> reads() {
        return only(Operation.Read.class);
    }

    private <T extends Operation> List<T> only(Class<T> type) {
        return operations.stream().filter(type::isInstance).map(type::cast).toList();
    }

    @Override
    public synchronized void close() throws IOException {
        file.close();
    }
}
