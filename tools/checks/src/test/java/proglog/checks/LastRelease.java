package proglog.checks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import proglog.security.cli.CertsCommand;

/// The files of the last release, in `root`. `.ci/full` names its commit.
record LastRelease(Path root) {

    static final Path TODAY = Repository.enclosing().root().toAbsolutePath();

    /// Takes the files from Git, and writes them to the empty directory `root`.
    static LastRelease unpack(Path root) throws IOException, InterruptedException {
        String commit =
                Pattern.compile("(?m)^last_release=(\\S+)")
                        .matcher(Files.readString(TODAY.resolve(".ci/full")))
                        .results()
                        .findFirst()
                        .orElseThrow()
                        .group(1);
        String script = "git -C \"$0\" archive -o \"$PWD/files.tar\" \"$1\" && tar -xf files.tar";
        Outcome unpacked =
                Outcome.of(root, Map.of(), List.of("sh", "-c", script, TODAY.toString(), commit));
        assertThat(unpacked.exitCode())
                .as(
                        "the commit %s, which git fetch --unshallow gets: %s",
                        commit, unpacked.printed())
                .isZero();
        LastRelease release = new LastRelease(root);
        release.importTodaysCertsCommand();
        Files.copy(
                TODAY.resolve("tools/checks/src/test/resources/kafka-test/KafkaClientsTest.java"),
                root.resolve("examples/tutorial/KafkaClientsTest.java"));
        return release;
    }

    // The examples' tests make their certificates with this class. No page shows it, so it may
    // move.
    private void importTodaysCertsCommand() throws IOException {
        String today = "import " + CertsCommand.class.getName() + ";";
        for (Path test : files(List.of("examples/*/src/test/**.java"))) {
            Files.writeString(
                    test, Files.readString(test).replaceAll("import \\S+\\.CertsCommand;", today));
        }
    }

    /// The files that `globs` match. Fails if one of them matches none.
    List<Path> files(List<String> globs) throws IOException {
        List<Path> files = new ArrayList<>();
        for (String glob : globs) {
            var matcher = root.getFileSystem().getPathMatcher("glob:" + glob);
            try (Stream<Path> all = Files.walk(root)) {
                List<Path> found =
                        all.filter(file -> matcher.matches(root.relativize(file))).toList();
                assertThat(found).as("%s in the last release", glob).isNotEmpty();
                files.addAll(found);
            }
        }
        return files;
    }
}
