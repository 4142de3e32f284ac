package proglog.oracle;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;

/// The subjects in the tables "What differs from Kafka" of the documentation.
record Differences(Set<String> subjects) {

    static Differences read(Path... pages) throws IOException {
        Set<String> subjects = new HashSet<>();
        for (Path page : pages) {
            Files.readAllLines(page).stream()
                    .dropWhile(line -> !line.equals("## What differs from Kafka"))
                    .skip(1)
                    .takeWhile(line -> !line.startsWith("#"))
                    .filter(line -> line.startsWith("| "))
                    .map(row -> row.split("\\|")[1].strip())
                    .forEach(subjects::add);
        }
        return new Differences(Set.copyOf(subjects));
    }

    /// Whether a table has a row about `subject`. Without one, Proglog must do what Kafka does.
    boolean include(String subject) {
        return subjects.contains(subject);
    }
}
