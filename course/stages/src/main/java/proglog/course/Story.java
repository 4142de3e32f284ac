package proglog.course;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import proglog.raft.sim.Repeats;

/// A failed check, told as what happened, step by step. `./learn check` prints it whole.
///
/// Steps and sentences that repeat are folded. A story or a line that is still long leaves out its
/// middle, but never a step that the promise or the advice cites, as in "step 7". Outside quotes, a
/// long time is told as people say it: `90500 ms` as `1 minute 30.5 s`.
public final class Story extends AssertionError {

    private static final int FIRST_SHOWN = 6;
    private static final int LAST_SHOWN = 14;
    private static final Pattern LONG_LINE = Pattern.compile("(?m)^(.{300}).{21,}(.{80})$");
    private static final Pattern CITATION = Pattern.compile("\\b[Ss]tep (\\d{1,9})");
    private static final Pattern QUOTE_OR_TIME =
            Pattern.compile(
                    "`.*?`|\".*?\"|(?<![\\w.,-])([1-9]\\d{3,17}|[1-8]\\d{18}) (ns|ms|s)\\b");

    private final String broken;
    private final transient List<String> steps;
    private final String advice;
    private final boolean isStall;

    /// @param broken the promise that was broken, in one sentence
    /// @param steps what led to it, in order
    /// @param advice what to look at in the code, as a question or a hint
    public Story(String broken, List<String> steps, String advice) {
        this(broken, steps, advice, false);
    }

    private Story(String broken, List<String> steps, String advice, boolean isStall) {
        super(readable(broken + "\n\n" + text(steps, broken + "\n" + advice) + advice));
        this.broken = broken;
        this.steps = List.copyOf(steps);
        this.advice = advice;
        this.isStall = isStall;
    }

    /// The story of a call that does not end. It closes with where the reader's threads wait.
    public static Story ofStall(String broken, List<String> steps, String advice) {
        return new Story(broken, steps, advice).stalledAt(WaitingThreads.ofTheReader());
    }

    /// The same story as that of a call that does not end, with these last steps.
    public Story stalledAt(List<String> places) {
        List<String> all = new ArrayList<>(steps);
        all.addAll(places);
        Story story = new Story(broken, all, advice, true);
        story.initCause(getCause());
        return story;
    }

    /// Whether it tells of a call that does not end. Such a run is not played again.
    public boolean isStall() {
        return isStall;
    }

    // A line may quote what the reader's code has returned, which has any length.
    private static String readable(String text) {
        String spoken = QUOTE_OR_TIME.matcher(text).replaceAll(Story::spoken);
        return LONG_LINE.matcher(spoken).replaceAll("$1 … $2");
    }

    // Nothing is rounded, because a story may be about one nanosecond.
    private static String spoken(MatchResult match) {
        if (match.group(1) == null) {
            return Matcher.quoteReplacement(match.group());
        }
        ChronoUnit unit =
                switch (match.group(2)) {
                    case "ns" -> ChronoUnit.NANOS;
                    case "ms" -> ChronoUnit.MILLIS;
                    default -> ChronoUnit.SECONDS;
                };
        Duration time = Duration.of(Long.parseLong(match.group(1)), unit);
        long nanos = time.toSecondsPart() * 1_000_000_000L + time.toNanosPart();
        int scale = nanos >= 1_000_000_000 ? 9 : nanos >= 1_000_000 ? 6 : 0;
        return "%s days %s hours %s minutes %s %s"
                .formatted(
                        time.toDays(),
                        time.toHoursPart(),
                        time.toMinutesPart(),
                        BigDecimal.valueOf(nanos, scale).stripTrailingZeros().toPlainString(),
                        scale == 9 ? "s" : scale == 6 ? "ms" : "ns")
                .replaceAll("(?<![\\d.])0 \\w+ ?", "")
                .replaceAll("(?<![\\d.])(1 (?:day|hour|minute))s", "$1")
                .strip();
    }

    private static String text(List<String> steps, String verdict) {
        List<Integer> cited =
                CITATION.matcher(verdict)
                        .results()
                        .map(citation -> Integer.parseInt(citation.group(1)) - 1)
                        .toList();
        List<Integer> unfolded = Repeats.told(steps, cited::contains);
        List<Integer> told = new ArrayList<>(unfolded);
        if (told.size() > FIRST_SHOWN + 1 + LAST_SHOWN) {
            told.subList(FIRST_SHOWN, told.size() - LAST_SHOWN).retainAll(cited);
        }
        StringBuilder text = new StringBuilder();
        int next = 0;
        for (int place : told) {
            if (place > next) {
                boolean areAlike = unfolded.get(unfolded.indexOf(next - 1) + 1) == place;
                text.append(
                        "      (%s more steps%s)\n"
                                .formatted(place - next, areAlike ? " like those above" : ""));
            }
            next = place + 1;
            text.append("%4s. %s\n".formatted(next, Repeats.fold(steps.get(place))));
        }
        return text.append(steps.isEmpty() ? "" : "\n").toString();
    }
}
