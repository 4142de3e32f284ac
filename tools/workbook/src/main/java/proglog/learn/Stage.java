package proglog.learn;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A step of the reader's own project: a heading in a chapter's README, and a test class of the
/// same name. Immutable.
///
/// @param id `3b`
/// @param task the task that it is, if it is a part of Raft
record Stage(Chapter chapter, String id, Section section, Optional<TaskId> task)
        implements Assignment {

    /// What the name of a stage looks like.
    static final Pattern ID = Pattern.compile("(?i)0?(\\d{1,2})([a-z])");

    private static final Pattern HEADING =
            Pattern.compile("(?m)^#+ (Stage (\\d{1,2}[a-z]): (.*?)(?: \\(task ([\\d.]+)\\))?) *$");

    private static final Pattern RUN = Pattern.compile("\\./learn run \\d+[^`\\n&>|#]*");

    /// The stages of `chapter` in order.
    static List<Stage> of(Chapter chapter) {
        Path page = chapter.folder().resolve(Section.README);
        if (!Files.exists(page)) {
            return List.of();
        }
        return HEADING.matcher(Chapter.read(page))
                .results()
                .map(heading -> of(chapter, heading))
                .toList();
    }

    private static Stage of(Chapter chapter, MatchResult heading) {
        return new Stage(
                chapter,
                heading.group(2),
                new Section(heading.group(3), Section.README, heading.group(1)),
                Optional.ofNullable(heading.group(4)).flatMap(TaskId::parse));
    }

    /// The stage that a reader calls `3b`.
    static Stage called(Course course, String called) {
        var parts = ID.matcher(called);
        if (!parts.matches()) {
            throw new StuckException("'%s' is no stage; one is called 3b, say".formatted(called));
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

    private static String ids(List<Stage> stages) {
        return stages.isEmpty()
                ? "none"
                : String.join(", ", stages.stream().map(Stage::id).toList());
    }

    @Override
    public String name() {
        return "stage " + id;
    }

    /// The command that shows what it has gained: the first that its lesson runs after the check.
    String demo() {
        String page = Chapter.read(chapter.folder().resolve(Section.README));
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

    @Override
    public Path hints() {
        return chapter.folder().resolve("hints/" + task.map(TaskId::toString).orElse(id) + ".md");
    }
}
