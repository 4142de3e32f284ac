package proglog.learn;

import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// The mutants of a model answer that no check has caught. Immutable.
///
/// A survivor is named by its class, its change and the text of its line, so its name stays when
/// lines move: `FileLog: changed conditional boundary: if (size > limit) {`.
///
/// @param mutants how many there were in all
record Survivors(int mutants, List<Survivor> all) {

    private static final Pattern MUTANT = Pattern.compile("(?s)<mutation .*?</mutation>");

    /// @param place `FileLog.java:17`
    record Survivor(String name, String place, boolean isReached) {}

    /// From PIT's report on `answer`.
    static Survivors read(Path report, ProjectFiles answer) {
        List<String> mutants =
                MUTANT.matcher(Chapter.read(report)).results().map(MatchResult::group).toList();
        return new Survivors(
                mutants.size(),
                mutants.stream()
                        .filter(xml -> xml.matches("(?s)[^>]*status='(SURVIVED|NO_COVERAGE)'.*"))
                        .map(xml -> survivor(xml, answer))
                        .toList());
    }

    private static Survivor survivor(String xml, ProjectFiles answer) {
        String file = Module.element(xml, "sourceFile");
        String folder = Module.element(xml, "mutatedClass").replaceFirst("[^.]+$", "");
        int number = Integer.parseInt(Module.element(xml, "lineNumber"));
        String text =
                answer.texts()
                        .getOrDefault(ProjectFiles.JAVA + folder.replace('.', '/') + file, "");
        String line = text.lines().skip(Math.max(0, number - 1)).findFirst().orElse("").strip();
        // Without packages, and without the method's name, in which a lambda has a number.
        String change =
                Module.element(xml, "description")
                        .replaceFirst(" for \\S+::\\S+$", "")
                        .replaceAll("\\w+/", "")
                        .replace("&quot;", "\"");
        return new Survivor(
                "%s: %s: %s".formatted(file.replace(".java", ""), change, line),
                file + ":" + number,
                !xml.contains("status='NO_COVERAGE'"));
    }

    /// Prints the survivors that `list` lacks, and returns whether there are none.
    ///
    /// @param isWhole whether all classes were mutated, so that the list should have no others
    boolean compare(Path list, boolean isWhole, Chapter chapter, PrintStream out) {
        List<String> harmless = harmless(list);
        List<Survivor> others =
                all.stream()
                        .filter(one -> harmless.stream().noneMatch(entry -> names(entry, one)))
                        .toList();
        for (Survivor one : others) {
            out.printf(
                    "%s%n    %s%s%n",
                    one.name(), one.place(), one.isReached() ? "" : ", which no check reaches");
        }
        harmless.stream()
                .filter(entry -> isWhole && all.stream().noneMatch(one -> names(entry, one)))
                .forEach(entry -> out.printf("listed, but no survivor this time: %s%n", entry));
        out.printf(
                "%s: %s mutants, %s survive and are harmless, %s survive and are not in %s%n",
                chapter.name(),
                mutants,
                all.size() - others.size(),
                others.size(),
                chapter.root().relativize(list));
        return others.isEmpty();
    }

    // A star stands for any text.
    private static boolean names(String entry, Survivor survivor) {
        return survivor.name().matches(Pattern.quote(entry).replace("*", "\\E.*\\Q"));
    }

    // Each paragraph begins with its reason.
    private static List<String> harmless(Path list) {
        List<String> entries = new ArrayList<>();
        for (String paragraph :
                (Files.exists(list) ? Chapter.read(list) : "").split("\n\\s*\n", -1)) {
            if (!paragraph.isBlank() && !paragraph.strip().startsWith("# ")) {
                throw new StuckException(
                        "%s: write '# ' and the reason above: %s"
                                .formatted(list, paragraph.strip()));
            }
            paragraph
                    .strip()
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .map(String::strip)
                    .forEach(entries::add);
        }
        return entries;
    }
}
