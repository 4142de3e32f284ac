package proglog.suite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = ".ci/full is a script for bash")
final class ChangedStepsTest {

    private static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();
    private static final String SOURCES = "tools/suite/src/main/java/proglog/suite/";

    @TempDir Path clone;
    private ChangedSteps steps;
    private String first;

    @BeforeEach
    void commitAProject() throws Exception {
        write(
                PathTable.FILE,
                """
                docs/*                    -> pages
                store/*                   -> speed, fuzzing
                .ci/*  tools/*  proglog   -> gate
                """);
        write("docs/guide.md", "a guide");
        write("store/Log.java", "a log");
        write("retired.txt", "a file without a row");
        run("git", "init", "-q");
        first = commit();
        steps = new ChangedSteps(clone, PathTable.read(clone));
    }

    @Test
    void findsFilesThatAreCommittedEditedNewOrDeleted() throws Exception {
        assertThat(steps.since(first)).isEmpty();
        write("store/Log.java", "a faster log");
        commit();
        write("store/a new file.java", "not added");
        write(".ci/lint", "covered by the gate");
        Files.delete(clone.resolve("docs/guide.md"));
        Files.delete(clone.resolve("retired.txt"));

        List<String> store = List.of("store/Log.java", "store/a new file.java");
        assertThat(steps.since(first))
                .containsExactly(
                        entry("fuzzing", store),
                        entry("pages", List.of("docs/guide.md")),
                        entry("speed", store));
    }

    @Test
    void rejectsAChangedFileWithoutARow() throws Exception {
        write("notes.txt", "new");

        assertThatThrownBy(() -> steps.since(first))
                .hasMessage("no row of .ci/paths.txt names these files; add one:\n  notes.txt");
    }

    @Test
    void aPassHoldsUntilAFileOfItsStepChanges() throws Exception {
        results(row("pages", "passed", first), row("speed", "passed", first));
        commit();
        assertThat(steps.stale()).isEmpty();

        write("store/Log.java", "a faster log");
        assertThat(steps.stale())
                .containsExactly(entry("speed", "store/Log.java has changed since " + first));
    }

    @Test
    void onlyAPassOnACommitOfTheHistoryHolds() throws Exception {
        String abandoned = commit();
        run("git", "reset", "-q", first);
        results(
                "| `never` | shows | | | |",
                row("red", "FAILED", first),
                row("dirty", "passed", first + ", changed"),
                row("rebased", "passed", abandoned));

        assertThat(steps.stale())
                .containsExactly(
                        entry("never", "it has never run"),
                        entry("red", "it failed"),
                        entry("dirty", "it ran on uncommitted files"),
                        entry(
                                "rebased",
                                "the commit " + abandoned + " is not in this clone's history"));
    }

    @Test
    void theScriptChoosesTheStaleStepsAndThoseOfAChange() throws Exception {
        for (String file :
                List.of(
                        ".ci/full",
                        ".ci/machine",
                        SOURCES + "ChangedSteps.java",
                        SOURCES + "PathTable.java",
                        SOURCES + "package-info.java")) {
            write(file, Files.readString(ROOT.resolve(file)));
        }
        write("proglog", "#!/bin/sh\necho '" + System.getProperty("java.home") + "'\n");
        assertThat(clone.resolve("proglog").toFile().setExecutable(true)).isTrue();
        results(row("pages", "passed", first), row("speed", "passed", first));
        assertThat(full("--stale"))
                .containsExactly("every step has passed on its files as they are now");

        write("store/Log.java", "a faster log");
        String speed = "speed 3 min stale: store/Log.java has changed since " + first;
        assertThat(full("--list", "--stale")).containsExactly(speed, "in all 3 min");
        assertThat(full("--list", "--since", first))
                .containsExactly(speed, "fuzzing ? min no result", "in all 3 min");
        assertThat(full("--list", "pages"))
                .containsExactly("pages 3 min passed on these files", "in all 3 min");
    }

    private List<String> full(String... words) throws Exception {
        List<String> command = new ArrayList<>(List.of("bash", ".ci/full"));
        command.addAll(List.of(words));
        return run(command.toArray(String[]::new)).replaceAll(" +", " ").lines().toList();
    }

    private static String row(String step, String result, String commit) {
        return "| `%s` | shows | 3 | %s | %s |".formatted(step, result, commit);
    }

    private void results(String... rows) throws IOException {
        write(ChangedSteps.RESULTS, String.join("\n", rows) + "\n");
    }

    private void write(String file, String text) throws IOException {
        Files.createDirectories(clone.resolve(file).getParent());
        Files.writeString(clone.resolve(file), text);
    }

    private String commit() throws Exception {
        run("git", "add", "-A");
        run(
                "git",
                "-c",
                "user.name=test",
                "-c",
                "user.email=test@example.com",
                "commit",
                "-q",
                "--allow-empty",
                "-m",
                "a change");
        return run("git", "rev-parse", "--short=8", "HEAD").strip();
    }

    private String run(String... command) throws Exception {
        var builder =
                new ProcessBuilder(command).directory(clone.toFile()).redirectErrorStream(true);
        builder.environment().put("GIT_CONFIG_GLOBAL", "/dev/null"); // such as signed commits
        builder.environment().remove("JAVA_TOOL_OPTIONS"); // java would say that it took them
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }
}
