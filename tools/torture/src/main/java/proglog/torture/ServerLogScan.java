package proglog.torture;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds the exceptions in server logs whose root cause is no [ExpectedCause], whether they have a
/// stack trace or are quoted in a message. For one thread only.
final class ServerLogScan {

    private static final Pattern EXCEPTION =
            Pattern.compile(
                    "\\b(?:[a-z]\\w*+\\.)++[A-Z][\\w$]*(?:Exception|Error)(?:\\$\\w+)?\\b(?!\\.\\w)");
    private static final Pattern EVENT =
            Pattern.compile("\\d\\d:\\d\\d:\\d\\d|Exception in thread|\\{");
    private static final Pattern UNHANDLED =
            Pattern.compile("has failed unexpectedly|^Exception in thread");
    private static final Pattern NUMBER = Pattern.compile("\\p{XDigit}*\\d\\p{XDigit}*");

    private final Set<FaultKind> injected;
    private final Map<String, List<String>> found =
            new LinkedHashMap<>(); // by cause, without numbers

    ServerLogScan(Set<FaultKind> injected) {
        this.injected = injected;
    }

    /// Scans the server log of `node`, if that has ever run.
    void read(TortureNode node) throws IOException {
        if (Files.exists(node.logFile())) { // a kill may have torn a character of UTF-8
            try (Stream<String> lines = Files.lines(node.logFile(), StandardCharsets.ISO_8859_1)) {
                read(node.name(), lines);
            }
        }
    }

    /// Scans the `lines` of one server log.
    void read(String node, Stream<String> lines) {
        List<String> event = new ArrayList<>();
        lines.filter(line -> !line.startsWith("\t"))
                .forEachOrdered(line -> {
                    if (EVENT.matcher(line).lookingAt()) {
                        judge(node, event);
                        event.clear();
                    }
                    event.add(line);
                });
        judge(node, event);
    }

    private void judge(String node, List<String> event) {
        List<String> causes =
                event.stream()
                        .flatMap(line ->
                                EXCEPTION
                                        .matcher(line)
                                        .results()
                                        .map(name -> line.substring(name.start())))
                        .toList();
        if (causes.isEmpty()) {
            return;
        }
        String root = causes.getLast();
        boolean isHandled = !UNHANDLED.matcher(event.getFirst()).find();
        if (Stream.of(ExpectedCause.values())
                .noneMatch(one -> one.explains(root, isHandled, injected))) {
            found.computeIfAbsent(NUMBER.matcher(root).replaceAll("0"), _ -> new ArrayList<>())
                    .add("`%s` on %s, at `%s`".formatted(root, node, event.getFirst()));
        }
    }

    /// A violation for each distinct exception so far.
    List<Violation> violations() {
        return found.values().stream()
                .map(all ->
                        new Violation(
                                "a server log has no unexpected exception",
                                "%s (%s in all)".formatted(all.getFirst(), all.size())))
                .toList();
    }
}
