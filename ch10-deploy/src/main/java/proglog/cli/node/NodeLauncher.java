package proglog.cli.node;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import proglog.cli.terminal.CommandContext;

/// Starts nodes as processes that outlive this one, with the same Java, class path and flags.
/// Immutable.
///
/// @param java the Java executable
/// @param flags the files with JVM flags: those of every system, and those of this one
/// @param classPath absolute class path
/// @param cache Java's ahead-of-time cache for that class path, if it exists
public record NodeLauncher(Path java, List<Path> flags, String classPath, Optional<Path> cache) {

    private static final String IN_THE_SOURCES = "tools/launcher";

    /// The launcher with the Java and class path of this process.
    public static NodeLauncher of(CommandContext context) throws IOException {
        Path flags = context.home().resolve("jvm.flags"); // of a distribution
        if (Files.isDirectory(context.home().resolve(IN_THE_SOURCES))) {
            flags = context.home().resolve(IN_THE_SOURCES).resolve("jvm.flags");
        }
        if (!Files.exists(flags)) {
            throw new IOException(
                    "no file %s: start this with ./proglog, or set PROGLOG_HOME to the project's directory"
                            .formatted(flags));
        }
        return new NodeLauncher(
                Path.of(System.getProperty("java.home"), "bin", "java"),
                Stream.concat(
                                Stream.of(flags),
                                context.variable("PROGLOG_SYSTEM_FLAGS").map(Path::of).stream())
                        .toList(),
                absolute(System.getProperty("java.class.path")),
                context.variable("PROGLOG_CACHE").map(Path::of).filter(Files::exists));
    }

    // A node's working directory is its own.
    static String absolute(String classPath) {
        return Arrays.stream(classPath.split(File.pathSeparator))
                .map(place -> Path.of(place).toAbsolutePath().toString())
                .collect(Collectors.joining(File.pathSeparator));
    }

    /// Starts `node` and appends its output to its log file. The node keeps running when this
    /// process ends or its terminal is closed.
    ///
    /// @param ticket lets the node lock its [PidFile]
    Process start(LocalNode node, String ticket) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command(node, ticket));
        // The node's settings come from its file, into which `up` has written these variables.
        builder.environment().keySet().removeIf(NodeLauncher::isSetting);
        return builder.directory(node.folder().toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(node.log().toFile()))
                .redirectInput(ProcessBuilder.Redirect.from(nullDevice().toFile()))
                .start();
    }

    private static boolean isSetting(String variable) {
        return variable.startsWith("PROGLOG_") && !variable.startsWith("PROGLOG_LOG_");
    }

    private static Path nullDevice() {
        Path nullDevice = Path.of("/dev/null");
        return Files.exists(nullDevice) ? nullDevice : Path.of("NUL");
    }

    List<String> command(LocalNode node, String ticket) {
        List<String> command = new ArrayList<>();
        command.add(java.toString());
        flags.forEach(file -> command.add("@" + file));
        command.add("-Xmx512m");
        command.add("-D%s=%s".formatted(PidFile.TICKET, ticket));
        cache.ifPresent(file -> {
            command.add("-XX:AOTCache=" + file);
            command.add("-Xlog:aot=off,cds=off:stderr"); // no warning if the cache does not match
        });
        command.addAll(List.of("-cp", classPath));
        command.addAll(List.of("proglog.cli.Main", "serve"));
        command.addAll(List.of("--config-file", node.settings().toString()));
        return ProcessControl.inOwnSession(command);
    }
}
