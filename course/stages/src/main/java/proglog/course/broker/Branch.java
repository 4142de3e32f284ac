package proglog.course.broker;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import proglog.course.Log;
import proglog.course.WaitingThreads;
import proglog.course.Workspace;

/// A process with one node of the bank and one teller. It ends with the process that has started
/// it. For one thread only.
record Branch(Process process, Path output) {

    /// The first argument of such a process.
    static final String WORD = "node";

    private static final String SECRET = "PROGLOG_BANK_SECRET";
    private static final int EXIT_SECONDS = 30;
    private static final int STUCK_SECONDS = 20;
    private static final int FAILED = 3;

    /// @param main the reader's class whose `main` calls [Runs#run]
    static Branch start(
            Class<?> main, String name, Path directory, RealWorld.Charter charter, int deskPort)
            throws IOException {
        Path output = directory.resolve(name + ".txt");
        ProcessBuilder builder =
                new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx512m",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        main.getName(),
                        WORD,
                        name,
                        directory.resolve(name).toString(),
                        String.valueOf(charter.foundedMillis()),
                        String.valueOf(deskPort));
        List<String> classes = Workspace.classPath(main).stream().map(Path::toString).toList();
        builder.environment().put("CLASSPATH", String.join(File.pathSeparator, classes));
        builder.environment().put(SECRET, charter.secret());
        return new Branch(
                builder.redirectErrorStream(true).redirectOutput(output.toFile()).start(), output);
    }

    /// Whether this process was started by [#start].
    static boolean isMeant(List<String> words) {
        return words.size() == 5 && words.getFirst().equals(WORD) && System.getenv(SECRET) != null;
    }

    /// The other side of [#start]. Returns the exit code.
    static int serve(Broker broker, Runs.Storage storage, List<String> words) throws IOException {
        String name = words.get(1);
        String secret = Objects.requireNonNull(System.getenv(SECRET));
        var charter = new RealWorld.Charter(secret, Long.parseLong(words.get(3)));
        Thread.ofPlatform().daemon().name("orphan").start(Branch::endWithTheDesk);
        AtomicInteger stuckSeconds = new AtomicInteger();
        Thread.ofPlatform().daemon().name("watch").start(() -> watch(stuckSeconds));
        try (RealWorld world =
                RealWorld.open(broker, charter, log -> open(storage, Path.of(words.get(2), log)))) {
            world.startNode(name);
            world.keepReporting(name, Integer.parseInt(words.get(4)));
            Consumer<Program> body = it -> broker.teller(broker.client(it), it, "teller-" + name);
            while (true) { // a request of the last life can still fence this life's teller
                Program teller = Program.start(world, name, "The teller", body);
                world.runUntil(() -> {
                    stuckSeconds.set(0);
                    return !teller.isRunning();
                });
                world.pass(Network.CALL_TICKS);
            }
        } catch (Breach | RuntimeException e) {
            IO.println(Breach.of("The node", e).getMessage());
            return FAILED;
        }
    }

    private static void endWithTheDesk() {
        var _ = IO.readln(); // the desk writes nothing, so this returns when it has ended
        Runtime.getRuntime().halt(0);
    }

    // It counts its own pauses and reads no clock, so `kill -STOP` is no stall.
    private static void watch(AtomicInteger stuckSeconds) {
        while (stuckSeconds.incrementAndGet() <= STUCK_SECONDS) {
            LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(1));
        }
        IO.println("Your code has stalled. " + String.join(" ", WaitingThreads.ofTheReader()));
        Runtime.getRuntime().halt(FAILED);
    }

    private static Log open(Runs.Storage storage, Path directory) {
        try {
            return storage.open(Files.createDirectories(directory));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Its last words, if the reader's code has ended it.
    Optional<String> failure() {
        if (process.isAlive() || process.exitValue() != FAILED) {
            return Optional.empty();
        }
        try {
            String said = new String(Files.readAllBytes(output), StandardCharsets.UTF_8);
            return said.lines().reduce((_, later) -> later);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// As `kill -9`.
    void kill() {
        process.destroyForcibly().onExit().orTimeout(EXIT_SECONDS, TimeUnit.SECONDS).join();
    }
}
