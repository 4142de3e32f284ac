package proglog.learn;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A step of the reader's own project: a line of the map, a heading in a lesson, and a test class.
/// Immutable.
///
/// @param id its code, `3b`
/// @param shortName `power-cut`
/// @param remark what its heading says in parentheses: `side trip`, `needs Docker`, or nothing
/// @param writes the files and folders that it has to itself; none if it is written in the rest of
///   the chapter's package
record Stage(
        Chapter chapter,
        String id,
        String shortName,
        Section section,
        String remark,
        List<String> writes) {

    /// A word that can only be meant as a stage's code: a chapter's number, and more.
    static final Pattern ID = Pattern.compile("(?i)0?(\\d{1,2})([a-z.].*)");

    private static final String RAFT = ProjectFiles.JAVA + "mylog/raft/";

    // It begins with a literal, so Java skips through a lesson instead of trying each character.
    private static final Pattern HEADING =
            Pattern.compile(
                    "(?m)# Stage (?<=^#{1,6} Stage )(([a-z0-9-]+): (.*?)"
                            + "(?: \\((side trip|needs [^)]+)\\))?) *$"
                            + "(?:\\s*<!-- writes: (.+?) -->)?");

    private static final Pattern RUN = Pattern.compile("\\./learn run \\w[^`\\n&>|#]*");

    /// The stages of `chapter` in the order of the map.
    static List<Stage> read(Chapter chapter) {
        Map<String, MatchResult> headings = new HashMap<>();
        Map<String, String> pages = new HashMap<>();
        for (String page : chapter.pages()) {
            for (MatchResult heading :
                    HEADING.matcher(Chapter.read(chapter.folder().resolve(page)))
                            .results()
                            .toList()) {
                headings.put(heading.group(2), heading);
                if (pages.put(heading.group(2), page) != null) {
                    throw new StuckException(
                            "%s has two headings for stage %s"
                                    .formatted(chapter.name(), heading.group(2)));
                }
            }
        }
        if (headings.isEmpty()) {
            return List.of();
        }
        List<Stage> stages = new ArrayList<>();
        CourseMap.places(chapter.root(), String.valueOf(chapter.number()))
                .forEach((id, place) -> {
                    MatchResult heading = headings.remove(place.name());
                    if (heading != null) {
                        stages.add(
                                of(
                                        chapter,
                                        id,
                                        place.name(),
                                        pages.getOrDefault(place.name(), ""),
                                        heading));
                    }
                });
        if (!headings.isEmpty()) {
            throw new StuckException(
                    "%s has no line for stage %s"
                            .formatted(CourseMap.FILE, String.join(", ", headings.keySet())));
        }
        return List.copyOf(stages);
    }

    private static Stage of(
            Chapter chapter, String id, String name, String page, MatchResult heading) {
        return new Stage(
                chapter,
                id,
                name,
                new Section(heading.group(3), page, "Stage " + heading.group(1)),
                heading.group(4) == null ? "" : heading.group(4),
                heading.group(5) == null ? List.of() : List.of(heading.group(5).split(" +")));
    }

    /// The stage that a reader calls `power-cut` or `3b`.
    static Stage called(Course course, String called) {
        var parts = ID.matcher(called);
        if (!parts.matches()) {
            return new StageNames(course.stages()).required(called);
        }
        String id = parts.group(1) + parts.group(2).toLowerCase(Locale.ROOT);
        List<Stage> all = course.chapter(parts.group(1)).stages();
        return all.stream()
                .filter(stage -> stage.id().equals(id))
                .findFirst()
                .orElseThrow(() ->
                        new StuckException(
                                "there is no stage %s; chapter %s has %s"
                                        .formatted(id, parts.group(1), names(all))));
    }

    /// `file, power-cut, torn-write`
    static String names(List<Stage> stages) {
        return stages.isEmpty()
                ? "none"
                : String.join(", ", stages.stream().map(Stage::shortName).toList());
    }

    /// Its name in a sentence: `stage power-cut`.
    String name() {
        return "stage " + shortName;
    }

    /// Whether its checks need more than a JDK.
    boolean needsMore() {
        return remark.startsWith("needs ");
    }

    /// Whether it is a part of the reader's Raft.
    boolean isOfRaft() {
        return writes.contains(RAFT);
    }

    /// Whether the two stages are written in the same files, at least in part.
    boolean sharesFilesWith(Stage other) {
        return writes.equals(other.writes) || !Collections.disjoint(writes, other.writes);
    }

    /// Whether this stage goes on in the files of the earlier stage `other`.
    boolean buildsOn(Stage other) {
        return chapter.equals(other.chapter)
                && sharesFilesWith(other)
                && chapter.stages().indexOf(other) < chapter.stages().indexOf(this);
    }

    /// The earlier stages that the model answer of this stage answers too.
    List<Stage> earlierInItsFiles() {
        return chapter.stages().stream()
                .takeWhile(other -> !other.equals(this))
                .filter(other ->
                        writes.equals(other.writes)
                                || (!other.writes.isEmpty() && writes.containsAll(other.writes)))
                .toList();
    }

    /// Those of `stages` whose answers are not part of the answer of another of them.
    static List<Stage> latest(List<Stage> stages) {
        List<Stage> earlier =
                stages.stream().flatMap(stage -> stage.earlierInItsFiles().stream()).toList();
        return stages.stream().filter(stage -> !earlier.contains(stage)).toList();
    }

    /// Its section of its page.
    String lesson() {
        String page = Chapter.read(chapter.folder().resolve(section.page()));
        return page.substring(page.indexOf("# " + section.place())).split("\n#{2,3} ", 2)[0];
    }

    /// The command that shows what it has gained: the first that its lesson runs after the check.
    String demo() {
        String lesson = lesson();
        Matcher run = RUN.matcher(lesson);
        return run.find(Math.max(0, lesson.indexOf("./learn check " + shortName))) || run.find(0)
                ? run.group().strip()
                : "./learn run " + chapter.number();
    }

    /// The simple name of its test class.
    String test() {
        return "Stage" + id + "Test";
    }

    /// Whether a file of a project, by its name, is its test class.
    boolean isTestedIn(String file) {
        return file.endsWith("/" + test() + ".java");
    }

    boolean isTestedBy(Result result) {
        return result.simpleClass().startsWith(test());
    }

    /// Whether `frame` is in code that the reader writes.
    boolean isReaders(Result.Frame frame) {
        return frame.type().startsWith("mylog.") && !frame.type().contains(".Stage");
    }

    /// The file of its hints.
    Path hints() {
        return chapter.folder().resolve("hints/" + id + ".md");
    }
}
