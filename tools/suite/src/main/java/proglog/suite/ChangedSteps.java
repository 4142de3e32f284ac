package proglog.suite;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Tells `.ci/full` which of its steps cover files that have changed.
///
/// - `since COMMIT` prints each step with a file that differs from that commit, committed or not.
/// - `stale` prints `step: reason` for each row of [#RESULTS] that does not hold for today's files.
///
/// `.ci/full` runs this source file without a build, so it may use only the JDK and [PathTable].
/// The exit code is 2 if a changed file has no row in that table.
record ChangedSteps(Path root, PathTable table) {

    /// Every step writes to this page, so a change of it counts for no step.
    static final String RESULTS = "docs/development/checks.md";

    private static final int GIT_MINUTES = 2;

    private static final Pattern RESULT =
            Pattern.compile(
                    "\\| `(?<step>[^`]+)`"
                            + " \\|[^|]*\\|[^|]*\\|(?<result>[^|]*)\\|(?<commit>[^|]*)\\|");

    static void main(String[] args) throws IOException, InterruptedException {
        Path root = Path.of("").toAbsolutePath();
        var steps = new ChangedSteps(root, PathTable.read(root));
        try {
            if (args[0].equals("since")) {
                steps.since(args[1]).keySet().forEach(System.out::println);
            } else {
                steps.stale().forEach((step, reason) -> System.out.println(step + ": " + reason));
            }
        } catch (IllegalArgumentException e) {
            System.err.println(".ci/full: " + e.getMessage());
            System.exit(2);
        }
    }

    /// The files that differ from `commit`, under each of their steps.
    SortedMap<String, List<String>> since(String commit) throws IOException, InterruptedException {
        List<String> files =
                new ArrayList<>(git("diff", "-z", "--name-only", "--no-renames", commit, "--"));
        files.addAll(git("ls-files", "-z", "--others", "--exclude-standard"));
        files.remove(RESULTS);
        SortedMap<String, List<String>> steps = new TreeMap<>();
        List<String> unnamed = new ArrayList<>();
        for (String file : files) {
            Optional<PathTable.Row> row = table.row(file);
            if (row.isPresent()) {
                row.get()
                        .steps()
                        .forEach(step ->
                                steps.computeIfAbsent(step, _ -> new ArrayList<>()).add(file));
            } else if (Files.exists(root.resolve(file))) { // a deleted file needs no row any more
                unnamed.add(file);
            }
        }
        if (!unnamed.isEmpty()) {
            throw new IllegalArgumentException(
                    "no row of %s names these files; add one:\n  %s"
                            .formatted(PathTable.FILE, String.join("\n  ", unnamed)));
        }
        steps.remove(PathTable.GATE);
        return steps;
    }

    /// The steps that have not passed on their files as they are now, each with the reason.
    Map<String, String> stale() throws IOException, InterruptedException {
        List<String> history = git("rev-list", "HEAD").getFirst().lines().toList();
        Map<String, String> stale = new LinkedHashMap<>();
        for (String line : Files.readAllLines(root.resolve(RESULTS))) {
            Matcher row = RESULT.matcher(line);
            if (row.matches()) {
                String step = row.group("step");
                reason(step, row.group("result").strip(), row.group("commit").strip(), history)
                        .ifPresent(reason -> stale.put(step, reason));
            }
        }
        return stale;
    }

    private Optional<String> reason(String step, String result, String commit, List<String> history)
            throws IOException, InterruptedException {
        if (!result.equals("passed")) {
            return Optional.of(result.isEmpty() ? "it has never run" : "it failed");
        }
        if (commit.endsWith(", changed")) {
            return Optional.of("it ran on uncommitted files");
        }
        if (commit.isEmpty() || history.stream().noneMatch(id -> id.startsWith(commit))) {
            return Optional.of("the commit %s is not in this clone's history".formatted(commit));
        }
        return Optional.ofNullable(since(commit).get(step))
                .map(files ->
                        files.size() == 1
                                ? "%s has changed since %s".formatted(files.getFirst(), commit)
                                : "%s files have changed since %s".formatted(files.size(), commit));
    }

    // The command's output, split at each zero byte.
    private List<String> git(String... words) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("git"));
        command.addAll(List.of(words));
        Process git =
                new ProcessBuilder(command)
                        .directory(root.toFile())
                        .redirectError(ProcessBuilder.Redirect.INHERIT)
                        .start();
        var _ =
                git.onExit()
                        .orTimeout(GIT_MINUTES, TimeUnit.MINUTES)
                        .exceptionally(_ -> git.destroyForcibly());
        String output = new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (git.waitFor() != 0) {
            throw new IllegalArgumentException(
                    "%s has failed, or has not ended within %s minutes"
                            .formatted(String.join(" ", command), GIT_MINUTES));
        }
        return output.isEmpty() ? List.of() : List.of(output.split("\0"));
    }
}
