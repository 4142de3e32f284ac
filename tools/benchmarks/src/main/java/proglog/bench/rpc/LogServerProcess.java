package proglog.bench.rpc;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import proglog.bench.AskedProcess;

/// A child JVM that serves a log, so that its memory and processor time are those of the server.
/// For one thread only.
final class LogServerProcess implements AutoCloseable {

    /// The questions that the server answers.
    enum Question {
        /// The heap in use after a full collection.
        HEAP_BYTES,
        /// Memory used outside the heap by Java code.
        DIRECT_BYTES,
        /// The processor time of all threads.
        CPU_NANOS
    }

    private static final List<String> FLAGS =
            List.of(
                    "-XX:+UseG1GC",
                    "-XX:+UseCompactObjectHeaders",
                    "-XX:NativeMemoryTracking=summary",
                    "--sun-misc-unsafe-memory-access=allow"); // as in the launcher

    private final AskedProcess process;
    private final InetSocketAddress address;

    private LogServerProcess(AskedProcess process, InetSocketAddress address) {
        this.process = process;
        this.address = address;
    }

    /// Starts a server whose log has `fillBytes` bytes of values.
    static LogServerProcess start(Path directory, long fillBytes) throws IOException {
        AskedProcess process =
                AskedProcess.start(FLAGS, LogServerMain.class, List.of(directory, fillBytes));
        int port = Integer.parseInt(process.answer());
        return new LogServerProcess(
                process, new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
    }

    InetSocketAddress address() {
        return address;
    }

    long ask(Question question) throws IOException {
        return Long.parseLong(process.ask(question));
    }

    /// The memory in use, inside and outside the heap, once it is stable between two collections.
    long restingBytes() throws IOException {
        long before = bytes();
        for (int look = 0; look < 20; look++) {
            long now = bytes();
            if (Math.abs(now - before) <= before / 200) {
                return now;
            }
            before = now;
        }
        return before;
    }

    private long bytes() throws IOException {
        return ask(Question.HEAP_BYTES) + ask(Question.DIRECT_BYTES);
    }

    @Override
    public void close() {
        process.close();
    }
}
