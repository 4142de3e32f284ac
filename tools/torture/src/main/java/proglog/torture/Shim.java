package proglog.torture;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;

/// Injects faults into the system calls of one node, with a preloaded C library that reads a
/// control file. For many threads.
final class Shim {

    private static final int FAILING = 0;
    private static final int SLOW = 8;
    private static final int AHEAD = 16;
    private static final int HANGING = 24;
    private static final int UNREADABLE = 32;
    private static final int NO_DESCRIPTORS = 40;
    private static final int BYTES = 48;

    private final Path library;
    private final Path control;

    private Shim(Path library, Path control) {
        this.library = library;
        this.control = control;
    }

    /// Compiles the library, which serves all nodes.
    static Path compile(Path directory) throws IOException {
        Path source = directory.resolve("shim.c");
        Path library = directory.resolve("shim.so");
        try (InputStream code = Shim.class.getResourceAsStream("shim.c")) {
            Files.write(source, Objects.requireNonNull(code).readAllBytes());
        }
        SystemCommand.run(
                "gcc",
                "-shared",
                "-fPIC",
                "-O1",
                "-Wall",
                "-o",
                library.toString(),
                source.toString(),
                "-ldl");
        return library;
    }

    /// Creates a shim without faults, controlled through the file `control`.
    static Shim open(Path library, Path control) throws IOException {
        Files.write(control, new byte[BYTES]);
        return new Shim(library, control);
    }

    /// The environment of a process that uses the shim, and has its files below `data`.
    Map<String, String> environment(Path data) {
        return Map.of(
                "LD_PRELOAD",
                library.toString(),
                "TORTURE_CONTROL",
                control.toString(),
                "TORTURE_DATA",
                data + "/");
    }

    void failSyncs(boolean fail) throws IOException {
        put(FAILING, fail ? 1 : 0);
    }

    void hangWrites(boolean hang) throws IOException {
        put(HANGING, hang ? 1 : 0);
    }

    void failReads(boolean fail) throws IOException {
        put(UNREADABLE, fail ? 1 : 0);
    }

    void refuseDescriptors(boolean refuse) throws IOException {
        put(NO_DESCRIPTORS, refuse ? 1 : 0);
    }

    void slowSyncs(Duration by) throws IOException {
        put(SLOW, by.toNanos() / 1_000);
    }

    void setClockAhead(Duration by) throws IOException {
        put(AHEAD, by.toNanos());
    }

    // A single write, so that the process sees either the old or the new number.
    private void put(int position, long number) throws IOException {
        ByteBuffer buffer = ByteBuffer.allocate(8).order(ByteOrder.nativeOrder());
        buffer.putLong(number).flip();
        try (FileChannel file = FileChannel.open(control, StandardOpenOption.WRITE)) {
            file.write(buffer, position);
        }
    }
}
