package proglog.torture;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/// The ends of some server logs at one moment, from which it counts the lines that show a recovery
/// undoing its own work. Immutable.
///
/// @param sizes of the files
record ServerLogMark(Map<Path, Long> sizes) {

    private static final Map<String, Pattern> SYMPTOMS =
            Map.of(
                    "a node is stalled", Pattern.compile("this node is stalled"),
                    "a leader transfers its leadership",
                            Pattern.compile("is transferring leadership"),
                    "a change of voters fails", Pattern.compile("not changed yet"));

    static ServerLogMark atEndOf(List<Path> logs) throws IOException {
        Map<Path, Long> sizes = new HashMap<>();
        for (Path log : logs) {
            sizes.put(log, Files.size(log));
        }
        return new ServerLogMark(sizes);
    }

    /// How many lines of each symptom the logs have gained together.
    Map<String, Long> symptomsSince() throws IOException {
        Map<String, Long> counts = new HashMap<>();
        for (Map.Entry<Path, Long> log : sizes.entrySet()) {
            try (InputStream file = Files.newInputStream(log.getKey())) {
                file.skipNBytes(log.getValue());
                List<String> lines =
                        new BufferedReader(new InputStreamReader(file, StandardCharsets.UTF_8))
                                .lines()
                                .toList();
                SYMPTOMS.forEach((name, words) ->
                        counts.merge(
                                name,
                                lines.stream().filter(words.asPredicate()).count(),
                                Long::sum));
            }
        }
        return counts;
    }
}
