package proglog.oracle;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Collectors;

/// The subjects in the table "What differs from Kafka" of `docs/kafka.md`.
record Differences(Set<String> subjects) {

    static Differences read(Path page) throws IOException {
        return new Differences(
                Files.readAllLines(page).stream()
                        .dropWhile(line -> !line.equals("## What differs from Kafka"))
                        .skip(1)
                        .takeWhile(line -> !line.startsWith("#"))
                        .filter(line -> line.startsWith("| "))
                        .map(row -> row.split("\\|")[1].strip())
                        .collect(Collectors.toUnmodifiableSet()));
    }

    /// Whether the table has a row about `subject`. Without one, Proglog must do what Kafka does.
    boolean include(String subject) {
        return subjects.contains(subject);
    }
}
