package proglog.learn;

import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import proglog.launcher.Machine;

/// What the workbook asks of Maven. Immutable.
///
/// @param out where the reader is told which module is being built
record Maven(Path root, PrintStream out) {

    /// Builds `modules` and what they need.
    ///
    /// @param failure what it means if Maven fails
    void build(List<String> modules, String failure) {
        launcher().build(modules, List.of("-Derrorprone.skip"), failure, log(), this::show);
    }

    /// Runs Maven to its end.
    void run(String failure, List<String> arguments) {
        launcher().run(arguments, failure, log(), this::show);
    }

    private proglog.launcher.Maven launcher() {
        return new proglog.launcher.Maven(Machine.here(), root, out);
    }

    private Path log() {
        return root.resolve("target").resolve("learn-build.log");
    }

    private void show(proglog.launcher.Maven.Progress progress) {
        out.println("  " + progress);
    }

    /// The files of these `<dependency>` elements and of what they need, in the versions of the
    /// root's POM. Maven is asked again only when they change.
    ///
    /// @param folder keeps the answer; it is two levels below the root
    ClassPath resolve(List<String> dependencies, Path folder) {
        String ours = Chapter.read(root.resolve("pom.xml"));
        Path pom = folder.resolve("pom.xml");
        try {
            Folders.write(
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
