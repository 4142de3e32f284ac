package proglog.exam;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import proglog.torture.CheckedHistory.Fate;
import proglog.torture.CheckedHistory.Finding;

/// Why a cluster has failed the exam, told around one record if the checker names one. Immutable.
///
/// @param events what was done to the cluster, in order
/// @param findings the promises that the checker finds broken
/// @param failures what has ended the sitting early, or has kept a log from being read
record Story(List<Event> events, List<Finding> findings, List<Event> failures) {

    private static final int EVENTS_BEFORE = 4;
    private static final int EVENTS_AFTER = 3;
    private static final String INDENT = " ".repeat(13);

    /// The promises that have a story of their own, with the most telling first, and where to look.
    private static final List<Map.Entry<String, String>> ADVICE =
            List.of(
                    Map.entry(
                            "no acknowledged record is lost",
                            """
                            A record may be acknowledged only when a majority has stored it, and a node must find all
                            that it has stored after a restart. Look at when the leader commits, who gets a vote, and
                            which offset the state machine returns (chapter 8).\
                            """),
                    Map.entry(
                            "no append is stored twice",
                            """
                            A client that gets no response sends its append again. The retry must have the same producer
                            and sequence, and every node must remember them, also after a restart (stage retries).\
                            """),
                    Map.entry(
                            "no linearizable read is stale",
                            """
                            A node may say that its log ends only after a barrier, because it may lag behind, or may have
                            been deposed without knowing it (stage fresh-reads).\
                            """));

    /// @param time in nanoseconds since the sitting began
    record Event(long time, String text) {}

    Story {
        events = List.copyOf(events);
        findings = List.copyOf(findings);
        failures = List.copyOf(failures);
    }

    /// Paragraphs, with an empty line between them.
    String text() {
        Optional<Finding> first = findings.stream().min(mostTellingFirst());
        List<String> paragraphs = new ArrayList<>();
        if (first.isPresent()) {
            paragraphs.addAll(paragraphs(first.get()));
        }
        if (!failures.isEmpty()) {
            paragraphs.add(
                    first.isPresent() ? "Besides:" : "FAILED: the cluster has not kept running.");
            paragraphs.add(first.isPresent() ? lines(failures) : timeline(failures));
        }
        return String.join("\n\n", paragraphs);
    }

    private static Comparator<Finding> mostTellingFirst() {
        List<String> promises = ADVICE.stream().map(Map.Entry::getKey).toList().reversed();
        return Comparator.<Finding>comparingInt(finding -> -promises.indexOf(finding.promise()))
                .thenComparingLong(finding -> finding.time().orElse(Long.MAX_VALUE));
    }

    private List<String> paragraphs(Finding finding) {
        List<String> paragraphs = new ArrayList<>();
        paragraphs.add(
                "FAILED: the cluster has broken the promise \"%s\".".formatted(finding.promise()));
        if (finding.append().isPresent()) {
            Fate fate = finding.append().get();
            paragraphs.add(timeline(steps(fate)));
            paragraphs.add(places(fate));
        } else if (finding.time().isPresent()) {
            paragraphs.add(
                    timeline(List.of(new Event(finding.time().getAsLong(), finding.evidence()))));
        }
        Optional<String> advice =
                ADVICE.stream()
                        .filter(known -> known.getKey().equals(finding.promise()))
                        .map(Map.Entry::getValue)
                        .findAny();
        paragraphs.add(advice.orElse("The checker says: " + finding.evidence()));
        List<String> others =
                findings.stream()
                        .map(Finding::promise)
                        .filter(promise -> !promise.equals(finding.promise()))
                        .distinct()
                        .toList();
        if (!others.isEmpty()) {
            paragraphs.add("Also broken:\n  " + String.join("\n  ", others));
        }
        return paragraphs;
    }

    private static List<Event> steps(Fate fate) {
        String client = "client " + fate.writer();
        return List.of(
                new Event(
                        fate.start(), "%s appends the record %s".formatted(client, fate.record())),
                new Event(
                        fate.end(),
                        fate.offset().isPresent()
                                ? "%s is told that it is at offset %s"
                                        .formatted(client, fate.offset().getAsLong())
                                : client + " has no acknowledgement"));
    }

    // Nodes that agree share a line.
    private static String places(Fate fate) {
        Map<String, List<String>> nodes = new LinkedHashMap<>();
        fate.places()
                .keySet()
                .forEach(node ->
                        nodes.computeIfAbsent(place(fate, node), _ -> new ArrayList<>()).add(node));
        return nodes.entrySet().stream()
                .map(same ->
                        "\n  on %s: %s"
                                .formatted(String.join(", ", same.getValue()), same.getKey()))
                .collect(Collectors.joining("", "At the end, %s is".formatted(fate.record()), ""));
    }

    private static String place(Fate fate, String node) {
        List<Long> offsets = fate.places().getOrDefault(node, List.of());
        String place =
                offsets.isEmpty()
                        ? "missing"
                        : offsets.stream()
                                .map(offset -> "at offset " + offset)
                                .collect(Collectors.joining(" and "));
        return fate.offset().isEmpty() || offsets.contains(fate.offset().getAsLong())
                ? place
                : "%s; offset %s has %s"
                        .formatted(place, fate.offset().getAsLong(), fate.atOffset().get(node));
    }

    /// The `steps` among the events around them.
    private String timeline(List<Event> steps) {
        int before =
                (int) events.stream().filter(one -> one.time() < steps.getFirst().time()).count();
        int upToLast =
                (int) events.stream().filter(one -> one.time() <= steps.getLast().time()).count();
        int from = Math.max(0, before - EVENTS_BEFORE);
        int to = Math.min(events.size(), upToLast + EVENTS_AFTER);
        List<Event> shown =
                Stream.concat(events.subList(from, to).stream(), steps.stream())
                        .sorted(Comparator.comparingLong(Event::time))
                        .toList();
        return (from > 0 ? INDENT + "...\n" : "")
                + lines(shown)
                + (to < events.size() ? "\n" + INDENT + "..." : "");
    }

    private static String lines(List<Event> some) {
        return some.stream()
                .map(one ->
                        String.format(
                                Locale.ROOT,
                                "%9.3f s  %s",
                                one.time() / 1e9,
                                one.text().replace("\n", "\n" + INDENT)))
                .collect(Collectors.joining("\n"));
    }
}
