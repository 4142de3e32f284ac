package proglog.raft.sim;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import proglog.raft.LogEntry;
import proglog.raft.RaftRole;

/// Makes a story a page for a browser, in one file that needs no network. Not thread-safe.
final class StoryPage {

    private static final String PLACE = "/*STORY*/null";

    private final Story story;
    private final List<String> servers;

    private StoryPage(Story story) {
        this.story = story;
        this.servers = story.setup().servers();
    }

    static String write(Story story) {
        try (InputStream template = StoryPage.class.getResourceAsStream("story.html")) {
            if (template == null) {
                throw new IllegalStateException("story.html is missing on the class path");
            }
            String page = new String(template.readAllBytes(), StandardCharsets.UTF_8);
            return page.replace(PLACE, new StoryPage(story).story());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String story() {
        String frames =
                IntStream.range(0, story.frames().size())
                        .mapToObj(place -> frame(story.frames().get(place), story.before(place)))
                        .collect(Collectors.joining(",\n", ",\n", ""));
        return """
        {"title": %s, "about": %s, "violation": %s, "waits": [%s], "faultless": %s, "servers": [%s],
        "frames": [{"from": -1, "to": -1, "label": "", "text": "The servers start.", "servers": [%s]}%s]}\
        """
                .formatted(
                        text(title()),
                        text(about()),
                        text(story.violation().map(Throwable::getMessage).orElse("")),
                        story.waits().stream()
                                .map(StoryPage::text)
                                .collect(Collectors.joining(", ")),
                        story.faultless(),
                        servers.stream().map(StoryPage::text).collect(Collectors.joining(", ")),
                        views(story.beginning(), List.of()),
                        story.frames().isEmpty() ? "" : frames);
    }

    private String title() {
        return story.violation()
                .map(violation -> violation.property().title() + " is broken")
                .orElse("A run in which nothing is wrong");
    }

    private String about() {
        String messages = "Messages that do not arrive here were lost, or are on their way.";
        return story.violation()
                .map(violation ->
                        "The property: %s. %s".formatted(violation.property().sentence(), messages))
                .orElse(messages);
    }

    private String frame(StoryFrame frame, List<ServerView> before) {
        return "{\"from\": %s, \"to\": %s, \"label\": %s, \"text\": %s, \"servers\": [%s]}"
                .formatted(
                        servers.indexOf(frame.from()),
                        servers.indexOf(frame.step().server()),
                        text(frame.label()),
                        text(
                                frame.text()
                                        + frame.breach()
                                                .map(" ✗ This breaks a rule: "::concat)
                                                .orElse("")),
                        views(frame.servers(), before));
    }

    private static String views(List<ServerView> servers, List<ServerView> before) {
        return IntStream.range(0, servers.size())
                .mapToObj(i ->
                        view(
                                servers.get(i),
                                before.isEmpty() ? List.of() : before.get(i).entries()))
                .collect(Collectors.joining(", "));
    }

    // A log is given as the number of entries that it has kept, and the entries after them.
    private static String view(ServerView server, List<LogEntry> before) {
        int kept = 0;
        while (kept < Math.min(before.size(), server.entries().size())
                && before.get(kept).equals(server.entries().get(kept))) {
            kept++;
        }
        String log =
                server.entries().stream()
                        .skip(kept)
                        .map(entry ->
                                "{\"term\": %s, \"word\": %s}"
                                        .formatted(entry.term(), text(ServerView.word(entry))))
                        .collect(Collectors.joining(", "));
        return "{\"up\": %s, \"role\": %s, \"term\": %s, \"vote\": %s, \"commit\": %s, \"disk\": %s, \"discarded\": %s, \"kept\": %s, \"log\": [%s]}"
                .formatted(
                        server.isUp(),
                        text(role(server.role())),
                        server.term(),
                        text(server.votedFor()),
                        server.commitIndex(),
                        server.onDisk(),
                        server.discarded(),
                        kept,
                        log);
    }

    private static String role(RaftRole role) {
        return role.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /// JSON that may stand in a script of a page.
    private static String text(String text) {
        return '"'
                + text.replace("\\", "\\\\")
                        .replace("\"", "\\\"")
                        .replace("\n", "\\n")
                        .replace("<", "\\u003c")
                + '"';
    }
}
