package proglog.bench;

import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import proglog.cli.node.ProcessControl;

/// A child JVM that runs one node, by default with a heap of 256 MiB at most. For one thread only.
public final class BenchProcess implements AutoCloseable {

    /// The JVM flags of every measured node.
    public static final List<String> FLAGS =
            withSystemFlags(
                    "-Xmx256m",
                    "-XX:+UseG1GC",
                    "-XX:G1HeapRegionSize=4m", // so that entries of a MiB are not humongous
                    "-XX:+UseCompactObjectHeaders",
                    "-XX:FreqInlineSize=60",
                    "-XX:InlineSmallCode=800",
                    "-XX:MaxInlineLevel=6",
                    "-Dio.netty.leakDetection.level=disabled",
                    "--enable-native-access=ALL-UNNAMED",
                    "--add-opens=java.base/java.util=ALL-UNNAMED", // for Kryo, as in the launcher
                    "--add-opens=java.base/java.util.concurrent.atomic=ALL-UNNAMED",
                    "--sun-misc-unsafe-memory-access=allow");

    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(20);
    private static final long KIB = 1024;

    private final ProcessControl control;

    private BenchProcess(ProcessControl control) {
        this.control = control;
    }

    /// `flags`, and those that the launcher has chosen for this system.
    public static List<String> withSystemFlags(String... flags) {
        Stream<String> ofSystem = Stream.ofNullable(System.getenv("PROGLOG_SYSTEM_FLAGS"));
        return Stream.concat(Stream.of(flags), ofSystem.map(file -> "@" + file)).toList();
    }

    /// Starts `main` with additional JVM flags, and appends its output to the file `output`.
    public static BenchProcess start(
            File output, List<String> flags, Class<?> main, List<String> arguments)
            throws IOException {
        String classPath = System.getProperty("java.class.path");
        return start(output, flags, classPath, main, arguments);
    }

    /// The same with another class path.
    public static BenchProcess start(
            File output,
            List<String> flags,
            String classPath,
            Class<?> main,
            List<String> arguments)
            throws IOException {
        return start(output, command(flags, classPath, main, arguments));
    }

    /// Starts `command`, and appends its output to the file `output`.
    public static BenchProcess start(File output, List<String> command) throws IOException {
        Process process = start(command, Redirect.appendTo(output), Redirect.appendTo(output));
        return new BenchProcess(ProcessControl.ofChild(process));
    }

    /// The class path of `module` in another checkout, which is built.
    public static String classPath(Path checkout, String module) throws IOException {
        Path built = checkout.resolve(module).resolve("target").toAbsolutePath();
        if (!Files.isDirectory(built.resolve("lib"))) {
            throw new IOException(
                    "%s is not built: ./mvnw -DskipTests package".formatted(checkout));
        }
        List<String> path = new ArrayList<>(List.of(built.resolve("classes").toString()));
        try (DirectoryStream<Path> ours =
                Files.newDirectoryStream(built.resolve("lib"), "ch*.jar")) {
            ours.forEach(
                    jar -> path.add(jar.toString())); // before the libraries, as in the launcher
        }
        path.add(built.resolve("lib") + File.separator + "*");
        return String.join(File.pathSeparator, path);
    }

    /// The command that starts `main`.
    public static List<String> command(
            List<String> flags, String classPath, Class<?> main, List<String> arguments) {
        List<String> command = new ArrayList<>();
        command.add(java());
        command.addAll(FLAGS);
        command.addAll(List.of("-cp", classPath));
        command.addAll(flags);
        command.add(main.getName());
        command.addAll(arguments);
        return command;
    }

    /// Starts `command` with pipes for standard input and output.
    public static Process start(List<String> command) throws IOException {
        return start(command, Redirect.PIPE, Redirect.INHERIT);
    }

    private static Process start(List<String> command, Redirect out, Redirect err)
            throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command).redirectOutput(out).redirectError(err);
        // JRaft uses the signal with which the JVM's flight recorder samples threads, so the
        // recorder gets another one.
        builder.environment().put("_JAVA_SR_SIGNUM", "44");
        return builder.start();
    }

    /// The start time of a JVM that only prints its version, in milliseconds.
    public static double emptyMillis() throws IOException, InterruptedException {
        List<String> command = new ArrayList<>();
        command.add(java());
        command.addAll(FLAGS);
        command.add("-version");
        long start = System.nanoTime();
        start(command, Redirect.DISCARD, Redirect.DISCARD).waitFor();
        return RawFiles.seconds(start) * 1e3;
    }

    /// The Java executable.
    public static String java() {
        return Path.of(System.getProperty("java.home"), "bin", "java").toString();
    }

    /// Controls the process.
    public ProcessControl control() {
        return control;
    }

    public boolean isAlive() {
        return control.isAlive();
    }

    /// The highest resident memory so far, as reported by Linux, including mapped files; 0 on other
    /// systems.
    public double peakResidentMiB() throws IOException {
        Path status = Path.of("/proc", String.valueOf(control.pid()), "status");
        if (!Files.exists(status)) {
            return 0;
        }
        for (String line : Files.readAllLines(status)) {
            if (line.startsWith("VmHWM:")) {
                return Long.parseLong(line.replaceAll("\\D", "")) / (double) KIB;
            }
        }
        return 0;
    }

    /// Starts a flight recording, which ends with the process or with [#endRecording].
    public void record(Path file) throws IOException, InterruptedException {
        jcmd("JFR.start", "name=bench", "settings=profile", "filename=" + file.toAbsolutePath());
    }

    /// Starts a flight recording of nothing but the calls of `methods`, each written
    /// `class::method`.
    public void trace(Path file, List<String> methods) throws IOException, InterruptedException {
        jcmd(
                "JFR.start",
                "name=bench",
                "settings=none",
                "+jdk.MethodTrace#enabled=true",
                "+jdk.MethodTrace#stackTrace=false",
                "+jdk.MethodTrace#filter=" + String.join(";", methods),
                "filename=" + file.toAbsolutePath());
    }

    public void endRecording() throws IOException, InterruptedException {
        jcmd("JFR.stop", "name=bench");
    }

    private void jcmd(String... words) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "jcmd").toString());
        command.add(String.valueOf(control.pid()));
        command.addAll(List.of(words));
        int exitCode = start(command, Redirect.DISCARD, Redirect.INHERIT).waitFor();
        if (exitCode != 0) {
            throw new IOException(
                    "%s exited with %s".formatted(String.join(" ", command), exitCode));
        }
    }

    /// Kills the process with SIGKILL.
    public void kill() {
        control.kill();
    }

    /// Stops the process with SIGTERM, and kills it if that takes too long.
    public void stop() throws InterruptedException {
        var _ = control.stop(STOP_TIMEOUT);
    }

    @Override
    public void close() {
        kill();
    }
}
