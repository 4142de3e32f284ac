package proglog.kafkasuites;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// The first cells of the rows in which the manual names a difference from Kafka.
record Manual(Set<String> rows) {

    private static final Set<String> TABLES =
            Set.of("## What differs from Kafka", "## What is not supported");

    static Manual parse(List<String> lines) {
        Set<String> rows = new HashSet<>();
        boolean isAboutDifferences = false;
        boolean isInBody = false;
        for (String line : lines) {
            if (line.startsWith("#")) {
                isAboutDifferences = TABLES.contains(line);
            }
            if (isAboutDifferences && isInBody && line.startsWith("| ")) {
                rows.add(line.split("\\|")[1].strip());
            }
            isInBody = line.startsWith("|-") || (isInBody && line.startsWith("|"));
        }
        return new Manual(Set.copyOf(rows));
    }
}
