package proglog.course.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import proglog.course.Engines;
import proglog.course.Workspace;
import proglog.storage.PortableFiles;

/// Builds the image of the reader's node from the reader's `Dockerfile`, with the command `docker`.
public final class Image {

    /// The system property by which a check gives its own image to the reader's test.
    static final String GIVEN = "mylog.image";

    private static final int LIMIT_MINUTES = 10; // a first build downloads the base image
    private static final Pattern FOR_TESTS =
            Pattern.compile(
                    "(junit|assertj|byte-buddy|testcontainers|docker-java|jna|client-java|surefire).*\\.jar");

    private Image() {}

    /// Ends a test as not run, unless a container runtime answers.
    public static void requireDocker() {
        boolean answers = true;
        try {
            run("docker", "version");
        } catch (IOException _) {
            answers = false;
        }
        Workspace.require(
                answers,
                "REQUIRE_DOCKER",
                "no container runtime answers `docker version`; install Docker, or start it");
    }

    /// Builds the image `tag`, which runs `main`, and returns the name by which to start it.
    public static String build(Class<?> main, String tag) throws IOException {
        if (System.getProperty(GIVEN) != null) {
            return System.getProperty(GIVEN);
        }
        Path context = Files.createTempDirectory("mylog-image");
        try {
            return build(main, tag, context);
        } finally {
            PortableFiles.deleteTree(context);
        }
    }

    /// The same, with the build context in the empty folder `context`.
    static String build(Class<?> main, String tag, Path context) throws IOException {
        Path dockerfile = Workspace.folder().resolve("Dockerfile");
        if (Files.readAllLines(dockerfile).stream().allMatch(line -> line.matches("\\s*(#.*)?"))) {
            throw new UnsupportedOperationException("stage image");
        }
        pack(main, context);
        Files.copy(dockerfile, context.resolve("Dockerfile"));
        List<String> command = new ArrayList<>(List.of("docker", "build", "--force-rm", "-t", tag));
        String base = System.getenv().getOrDefault("MYLOG_BASE", "");
        if (base.endsWith("/base-image")) { // the script, which prints the name last
            base = run(base).lines().toList().getLast();
        }
        if (!base.isEmpty()) {
            command.add("--build-arg=BASE=" + base);
        }
        command.add(context.toString());
        run(command.toArray(String[]::new));
        return tag;
    }

    // The manifest keeps the order of the class path, so the reader's Raft replaces the library's.
    private static void pack(Class<?> main, Path context) throws IOException {
        Path app = Files.createDirectories(context.resolve("app"));
        Path lib = Files.createDirectories(context.resolve("lib"));
        Files.createFile(Files.createDirectories(context.resolve("data")).resolve(".keep"));
        List<String> names = new ArrayList<>();
        for (Path entry : Workspace.classPath(main)) {
            String name = String.valueOf(entry.getFileName());
            if (Files.isDirectory(entry)) {
                names.add("classes-" + names.size() + ".jar");
                jar("-f", app.resolve(names.getLast()).toString(), "-C", entry.toString(), ".");
            } else if (!FOR_TESTS.matcher(name).matches()) {
                Files.copy(entry, lib.resolve(name), StandardCopyOption.REPLACE_EXISTING);
                names.add("../lib/" + name);
            }
        }
        var manifest = new Manifest();
        Attributes lines = manifest.getMainAttributes();
        lines.putValue("Manifest-Version", "1.0");
        lines.putValue("Main-Class", main.getName());
        lines.putValue("Class-Path", String.join(" ", names));
        lines.putValue("Enable-Native-Access", "ALL-UNNAMED");
        new JarOutputStream(Files.newOutputStream(app.resolve("mylog.jar")), manifest).close();
    }

    private static void jar(String... arguments) throws IOException {
        List<String> all = new ArrayList<>(List.of("--create"));
        all.addAll(List.of(arguments));
        ToolProvider jar = ToolProvider.findFirst("jar").orElseThrow();
        if (jar.run(System.out, System.err, all.toArray(String[]::new)) != 0) {
            throw new IOException("jar has failed with " + all);
        }
    }

    /// Makes the files of `./proglog certs` in `folder`, for nodes with these DNS names.
    public static Path certificates(Path folder, List<String> hosts) throws IOException {
        return Engines.certificates(folder, hosts.toArray(String[]::new));
    }

    /// Runs a command, and returns what it has printed.
    static String run(String... command) throws IOException {
        Path output = Files.createTempFile("mylog-docker", ".txt");
        try {
            var builder = new ProcessBuilder(command).redirectErrorStream(true);
            builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
            Process process = builder.redirectOutput(output.toFile()).start();
            process.onExit().completeOnTimeout(process, LIMIT_MINUTES, TimeUnit.MINUTES).join();
            boolean isDone = !process.isAlive() && process.exitValue() == 0;
            process.destroyForcibly();
            String said = new String(Files.readAllBytes(output), UTF_8).strip();
            if (!isDone) {
                throw new IOException(String.join(" ", command) + " has failed:\n" + said);
            }
            return said;
        } finally {
            Files.delete(output);
        }
    }
}
