package proglog.launcher;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/// Java's ahead-of-time cache, which has the parsed and linked classes of a node and of chapter
/// 10's commands. A command takes two thirds of the time with it. It is optional, and valid only
/// for jars in the same order and with the same modification times.
///
/// @param acl the directory of the default ACL
record AotCache(Jvm jvm, Path acl, Path file) {

    /// No warning if the cache does not match.
    static final String QUIET = "-Xlog:aot=off,cds=off:stderr";

    private static final Duration TRAINING_TIMEOUT = Duration.ofMinutes(5);

    /// Creates the cache for `command`, except on CI, which builds only once. A training run
    /// starts, uses and stops a node. The command still runs if that fails.
    void make(String classPath, String command) {
        Machine machine = jvm.machine();
        if (machine.variable("CI").isPresent()) {
            return;
        }
        if (machine.isTerminal(2)) {
            machine.err().print("making the ahead-of-time cache, once ...");
        } else if (command.equals("dev")) { // an IDE or a script waits for its first line
            machine.err().println("proglog: making the ahead-of-time cache, once");
        }
        try {
            train(classPath);
        } catch (IOException _) {
            // The command only takes longer without the cache.
        } catch (InterruptedException _) {
            throw LaunchException.interrupted();
        }
        if (machine.isTerminal(2)) {
            machine.err().print(Maven.CLEAR_LINE);
        }
    }

    // Classes are linked only when they are used, because a command needs a fifth of a node's.
    private void train(String classPath) throws IOException, InterruptedException {
        Path folder = Files.createDirectories(file.resolveSibling(""));
        Path temp = Path.of(file + ".new");
        Process training =
                jvm.plan()
                        .with("PROGLOG_ACL", acl.toString())
                        .and(List.of("-Xmx512m", "-XX:-AOTClassLinking"))
                        .and(List.of("-XX:AOTCacheOutput=" + temp, "-cp", classPath))
                        .and(List.of("proglog.cli.Rehearsal"))
                        .in(folder)
                        .builder(jvm.machine())
                        .redirectErrorStream(true)
                        .redirectOutput(folder.resolve("aot-training.log").toFile())
                        .start();
        training.getOutputStream().close();
        if (!training.waitFor(TRAINING_TIMEOUT)) {
            training.destroyForcibly();
        } else if (training.exitValue() == 0) {
            HeldFiles.rename(temp, file);
        }
    }
}
