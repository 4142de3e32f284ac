package proglog.learn;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The repository's Maven wrapper. Immutable.
///
/// @param out where the reader is told which module is being built
record Maven(Path root, PrintStream out) {

    // [INFO] Building Proglog 3: bytes that survive 0.1.0-SNAPSHOT          [3/4]
    private static final Pattern MODULE =
            Pattern.compile("\\[INFO] Building (.+) \\S+ +\\[(\\d+)/(\\d+)]");
    private static final Pattern OFFLINE =
            Pattern.compile("Could not transfer|UnknownHost|Failed to fetch|offline mode");

    /// Runs Maven to its end.
    ///
    /// @param failure what it means if Maven fails
    void run(String failure, List<String> arguments) {
        Path log = root.resolve("target/learn-build.log");
        try (Turn _ = Turn.toBuild(root, out)) {
            if (run(arguments, log) == 0) {
                return;
            }
        }
        throw new StuckException(
                OFFLINE.matcher(Chapter.read(log)).find()
                        ? "no network: the first build downloads Maven and the libraries, later"
                                + " ones need none; the full output is in "
                                + log
                        : "%s; Maven's full output is in %s".formatted(failure, log));
    }

    private int run(List<String> arguments, Path log) {
        boolean isWindows = System.getProperty("os.name", "").startsWith("Windows");
        List<String> command = new ArrayList<>();
        command.addAll(List.of(root.resolve(isWindows ? "mvnw.cmd" : "mvnw").toString(), "-B"));
        command.addAll(arguments);
        try {
            Files.createDirectories(log.getParent());
            ProcessBuilder builder =
                    new ProcessBuilder(command).directory(root.toFile()).redirectErrorStream(true);
            builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
            if (!arguments.contains("package")) { // it runs for seconds: C2 would not pay
                builder.environment().putIfAbsent("MAVEN_OPTS", "-XX:TieredStopAtLevel=1");
            }
            Process maven = builder.start();
            try (BufferedReader said = maven.inputReader(StandardCharsets.UTF_8);
                    Writer noted = Files.newBufferedWriter(log)) {
                for (String line = said.readLine(); line != null; line = said.readLine()) {
                    noted.write(line + "\n");
                    Matcher module = MODULE.matcher(line);
                    if (module.matches()) {
                        out.printf(
                                "  %s of %s: %s%n",
                                module.group(2), module.group(3), module.group(1));
                    }
                }
            }
            return maven.waitFor();
        } catch (IOException e) {
            throw new StuckException("cannot start %s: %s".formatted(command.getFirst(), e), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StuckException("interrupted while building", e);
        }
    }

    /// The files of these `<dependency>` elements and of what they need, in the versions of the
    /// root's POM. Maven is asked again only when they change.
    ///
    /// @param folder keeps the answer; it is two levels below the root
    ClassPath resolve(List<String> dependencies, Path folder) {
        String ours = Chapter.read(root.resolve("pom.xml"));
        Path pom = folder.resolve("pom.xml");
        try {
            Desk.write(
                    pom,
                    """
                    <project>
                      <modelVersion>4.0.0</modelVersion>
                      <parent>
                        <groupId>dev.proglog</groupId><artifactId>proglog-parent</artifactId>
                        <version>%s</version><relativePath>../../pom.xml</relativePath>
                      </parent>
                      <artifactId>libraries</artifactId>
                      <dependencies>
                    %s
                      </dependencies>
                    </project>
                    """
                            .formatted(
                                    Module.element(ours, "version"),
                                    String.join("\n", dependencies)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return resolve(pom, ours, folder, "Maven cannot get the libraries");
    }

    /// The class path of the project `pom`. Maven is asked again only when that file or `besides`
    /// has changed, or a jar is gone.
    ///
    /// @param folder keeps the answer
    ClassPath resolve(Path pom, String besides, Path folder, String failure) {
        String key = ProjectFiles.NONE.with(Chapter.read(pom), besides).fingerprint();
        Path answer = folder.resolve(key + ".classpath");
        if (!Files.exists(answer)
                || !ClassPath.read(answer).entries().stream().allMatch(Files::exists)) {
            String plugin = "org.apache.maven.plugins:maven-dependency-plugin:";
            run(
                    failure,
                    List.of(
                            "-f",
                            pom.toString(),
                            plugin + version("maven-dependency-plugin") + ":build-classpath",
                            "-Dmdep.outputEncoding=UTF-8",
                            "-Dmdep.outputFile=" + answer));
        }
        return ClassPath.read(answer);
    }

    /// The version that the root's POM gives `artifact`.
    String version(String artifact) {
        String pom = Chapter.read(root.resolve("pom.xml"));
        return Module.element(pom.substring(pom.indexOf(">" + artifact + "<")), "version");
    }

    /// A `<dependency>` element.
    ///
    /// @param more elements after the version
    static String dependency(String group, String artifact, String version, String more) {
        return "<dependency><groupId>%s</groupId><artifactId>%s</artifactId><version>%s</version>%s</dependency>"
                .formatted(group, artifact, version, more);
    }
}
