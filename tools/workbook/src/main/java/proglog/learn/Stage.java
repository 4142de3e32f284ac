package proglog.learn;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A step of the reader's own project: a heading in a chapter's lesson, and a test class of the
/// same name. Immutable.
///
/// @param id `3b`
/// @param task the task that it is, if it is a part of guided Raft
/// @param remark what its heading says in parentheses: `side trip`, `needs Docker`, or nothing
/// @param writes the files and folders that it has to itself; none if it is written in the rest of
///   the chapter's package
record Stage(
        Chapter chapter,
        String id,
        Section section,
        Optional<TaskId> task,
        String remark,
        List<String> writes)
        implements Assignment {

    /// What the name of a stage looks like.
    static final Pattern ID = Pattern.compile("(?i)0?(\\d{1,2})([a-z])");

    private static final String OWN_RAFT = "from-scratch/README.md";
    private static final List<String> PAGES = List.of("guided/README.md", OWN_RAFT, Section.README);

    // It begins with a literal, so Java skips through a lesson instead of trying each character.
    private static final Pattern HEADING =
            Pattern.compile(
                    "(?m)# Stage (?<=^#{1,6} Stage )((\\d{1,2}[a-z]): (.*?)"
                            + "(?: \\((side trip|needs [^)]+)\\))?) *$"
                            + "(?:\\s*<!-- writes: (.+?) -->)?");

    private static final Pattern RUN = Pattern.compile("\\./learn run \\d+[^`\\n&>|#]*");

    /// The stages of `chapter` in order.
    static List<Stage> of(Chapter chapter) {
        return PAGES.stream().flatMap(page -> on(chapter, page).stream()).toList();
    }

    private static List<Stage> on(Chapter chapter, String page) {
        Path file = chapter.folder().resolve(page);
        if (!Files.exists(file)) {
            return List.of();
        }
        return HEADING.matcher(Chapter.read(file))
                .results()
                .map(heading -> of(chapter, page, heading))
                .toList();
    }

    private static Stage of(Chapter chapter, String page, MatchResult heading) {
        return new Stage(
                chapter,
                heading.group(2),
                new Section(heading.group(3), page, "Stage " + heading.group(1)),
                TaskId.parse(heading.group(2)),
                heading.group(4) == null ? "" : heading.group(4),
                heading.group(5) == null ? List.of() : List.of(heading.group(5).split(" +")));
    }

    /// The stage that a reader calls `3b`.
    static Stage called(Course course, String called) {
        var parts = ID.matcher(called);
        if (!parts.matches()) {
            throw new StuckException(
                    "'%s' is not a stage; stages have names such as 3b".formatted(called));
        }
        String id = parts.group(1) + parts.group(2).toLowerCase(Locale.ROOT);
        List<Stage> all = of(course.chapter(parts.group(1)));
        return all.stream()
                .filter(stage -> stage.id().equals(id))
                .findFirst()
                .orElseThrow(() ->
                        new StuckException(
                                "there is no stage %s; chapter %s has %s"
                                        .formatted(id, parts.group(1), ids(all))));
    }

    /// `3a, 3b, 3c`
    static String ids(List<Stage> stages) {
        return stages.isEmpty()
                ? "none"
                : String.join(", ", stages.stream().map(Stage::id).toList());
    }

    @Override
    public String name() {
        return "stage " + id;
    }

    /// Whether its checks need more than a JDK.
    boolean needsMore() {
        return remark.startsWith("needs ");
    }

    /// Whether it is a part of Raft from an empty class.
    boolean isOfOwnRaft() {
        return section.page().equals(OWN_RAFT);
    }

    boolean isOfGuidedRaft() {
        return task.isPresent();
    }

    /// Whether it is a part of either Raft.
    boolean isOfRaft() {
        return isOfOwnRaft() || isOfGuidedRaft();
    }

    /// Whether the two stages are written in the same files, at least in part.
    boolean sharesFilesWith(Stage other) {
        return task.isPresent() == other.task.isPresent()
                && (writes.equals(other.writes) || !Collections.disjoint(writes, other.writes));
    }

    /// The earlier stages that the model answer of this stage answers too.
    List<Stage> earlierInItsFiles() {
        return of(chapter).stream()
                .takeWhile(other -> !other.equals(this))
                .filter(other -> task.isEmpty() && other.task.isEmpty())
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

    /// The command that shows what it has gained: the first that its lesson runs after the check.
    String demo() {
        String page = Chapter.read(chapter.folder().resolve(section.page()));
        String lesson = page.substring(page.indexOf("# " + section.place())).split("\n##", 2)[0];
        Matcher run = RUN.matcher(lesson);
        return run.find(Math.max(0, lesson.indexOf("./learn check " + id))) || run.find(0)
                ? run.group().strip()
                : "./learn run " + chapter.number();
    }

    /// The simple name of its test class.
    String test() {
        return "Stage" + id + "Test";
    }

    @Override
    public boolean isTestedBy(Result result) {
        return result.simpleClass().startsWith(test());
    }

    @Override
    public boolean isReaders(Result.Frame frame) {
        boolean isRaft =
                frame.type().matches("proglog\\.raft\\.[A-Z].*") && !frame.file().contains("Test");
        return isRaft || (frame.type().startsWith("mylog.") && !frame.type().contains(".Stage"));
    }
}
