package proglog.raft.sim;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/// Draws a story for a terminal: a line for each server, messages between them, and beside each
/// step what it means. Not thread-safe.
///
/// ```text
///   a             b             c
///   ● timer       │             │         1  a hears no leader. It starts an election in term 1 …
///   ├── vote? ───▶│             │         2  b gives its vote to a in term 1.
/// ```
final class Ladder {

    private static final int MARGIN = 2;
    private static final int COLUMN = 15;
    static final int WIDTH = 130;

    private final Story story;
    private final List<String> servers;
    private final StringBuilder drawing = new StringBuilder();

    private Ladder(Story story) {
        this.story = story;
        this.servers = story.setup().servers();
    }

    static String draw(Story story) {
        Ladder ladder = new Ladder(story);
        ladder.drawSteps();
        ladder.drawEnd();
        return ladder.drawing.toString();
    }

    private void drawSteps() {
        char[] names = blankLine();
        for (int server = 0; server < servers.size(); server++) {
            write(names, column(server), servers.get(server));
        }
        drawing.append(new String(names).stripTrailing()).append('\n');
        Excerpt excerpt = new Excerpt(story);
        List<Integer> unfolded = excerpt.unfolded();
        List<Integer> steps = excerpt.steps();
        if (story.prelude() > 0) {
            drawing.append(
                    "  The count begins after %s steps, which the page has.\n"
                            .formatted(story.prelude()));
        }
        int last = -1;
        for (int number : steps) {
            if (last < story.faultless() && number >= story.faultless()) {
                drawing.append("  From here on all servers run and all messages arrive.\n");
            }
            if (number > story.prelude() && !unfolded.contains(number - 1)) {
                drawFold(number - unfolded.get(unfolded.indexOf(number) - 1) - 1, number);
            }
            drawStep(number + 1, story.frames().get(number), number == story.marked());
            last = number;
        }
        if (steps.size() < unfolded.size()) {
            drawing.append(
                    "  These are the %s of %s steps that matter most; the page has all.\n"
                            .formatted(steps.size(), story.frames().size()));
        }
    }

    private void drawFold(int steps, int next) {
        drawing.append(new String(lifelines(story.frames().get(next))).replace('│', '⋮'))
                .append("      (%s more steps like those above)\n".formatted(steps));
    }

    private void drawStep(int number, StoryFrame frame, boolean isMarked) {
        char[] picture = lifelines(frame);
        if (frame.from().isEmpty()) {
            int at = column(servers.indexOf(frame.step().server()));
            write(picture, at, "● " + frame.label());
        } else {
            drawArrow(picture, frame);
        }
        String lead = String.format(Locale.ROOT, "%s%3d  ", isMarked ? "✗" : " ", number);
        int width = WIDTH - picture.length - lead.length();
        for (String line : wrap(frame.text(), width)) {
            drawing.append(picture).append(lead).append(line).append('\n');
            picture = lifelines(frame);
            lead = " ".repeat(lead.length());
        }
    }

    private void drawArrow(char[] picture, StoryFrame frame) {
        int from = column(servers.indexOf(frame.from()));
        int to = column(servers.indexOf(frame.step().server()));
        int left = Math.min(from, to);
        int right = Math.max(from, to);
        Arrays.fill(picture, left + 1, right, '─');
        String label = " " + frame.label() + " ";
        write(picture, (left + right - label.length()) / 2 + 1, label);
        picture[from] = from < to ? '├' : '┤';
        picture[from < to ? to - 1 : to + 1] = from < to ? '▶' : '◀';
    }

    private char[] lifelines(StoryFrame frame) {
        char[] line = blankLine();
        for (int server = 0; server < servers.size(); server++) {
            line[column(server)] = frame.servers().get(server).isUp() ? '│' : '┊';
        }
        return line;
    }

    private char[] blankLine() {
        char[] line = new char[MARGIN + servers.size() * COLUMN];
        Arrays.fill(line, ' ');
        return line;
    }

    private static int column(int server) {
        return MARGIN + server * COLUMN;
    }

    private static void write(char[] line, int at, String text) {
        text.getChars(0, Math.min(text.length(), line.length - at), line, at);
    }

    private static List<String> wrap(String text, int width) {
        List<String> lines = new ArrayList<>();
        StringBuilder line = new StringBuilder();
        for (String word : text.split(" ")) {
            if (line.length() + 1 + word.length() > width && !line.isEmpty()) {
                lines.add(line.toString());
                line.setLength(0);
            }
            line.append(line.isEmpty() ? "" : " ").append(word);
        }
        lines.add(line.toString());
        return lines;
    }

    private void drawEnd() {
        if (!story.epilogue().isEmpty()) {
            drawing.append('\n').append(story.epilogue()).append('\n');
        }
        if (story.marked() < story.frames().size()) {
            String breach = story.frames().get(story.marked()).breach().orElseThrow();
            drawing.append(
                    "\n✗ Step %s is the first that breaks a rule: %s\n"
                            .formatted(story.marked() + 1, breach));
        }
        story.violation()
                .filter(violation ->
                        violation.property() != RaftProperty.FIGURE_2
                                || story.marked() == story.frames().size())
                .ifPresent(violation ->
                        drawing.append(
                                "\n%s is broken: %s\n  The property: %s.\n"
                                        .formatted(
                                                violation.property().title(),
                                                violation.getMessage(),
                                                violation.property().sentence())));
        if (story.violation().isPresent() && hasLargeNumbers()) {
            drawing.append(
                    "\n"
                        + "This run has terms or indexes above 127. If smaller ones work, look for"
                        + " == on a Long, and for an int or a fixed size.\n");
        }
        List<String> waits = story.waits();
        if (!waits.isEmpty()) {
            drawing.append("\nIn the end:\n");
            waits.forEach(wait ->
                    drawing.append("  ")
                            .append(String.join("\n    ", wrap(wait, WIDTH - 4)))
                            .append('\n'));
        }
        drawVoters();
        drawing.append(new LogTable(story.end().stream().filter(this::takesPart).toList()).draw());
    }

    // Only where the columns do not show them: some server is no voter at some time.
    private void drawVoters() {
        boolean areAllVoters =
                story.frames().stream()
                        .flatMap(frame -> frame.servers().stream())
                        .allMatch(one -> !one.isUp() || one.voters().equals(servers));
        if (!areAllVoters) {
            List<String> views =
                    story.end().stream()
                            .filter(one -> one.isUp() && takesPart(one))
                            .map(one -> Sentence.of("%s has %s", one.name(), one.voters()))
                            .toList();
            drawing.append(
                    "\nThe voters were %s at first. In the end, %s.\n"
                            .formatted(
                                    servers.subList(0, story.setup().voters()),
                                    String.join("; ", views)));
        }
    }

    private boolean hasLargeNumbers() {
        return story.end().stream()
                        .anyMatch(one -> Math.max(one.term(), one.lastIndex()) > Byte.MAX_VALUE)
                || story.steps().stream()
                        .anyMatch(one ->
                                one.step() instanceof ClusterStep.Deliver deliver
                                        && deliver.message().term() > Byte.MAX_VALUE);
    }

    // A server that a script plays has no log.
    private boolean takesPart(ServerView server) {
        return story.steps().stream().anyMatch(one -> one.step().server().equals(server.name()));
    }
}
