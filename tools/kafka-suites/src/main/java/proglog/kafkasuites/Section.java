package proglog.kafkasuites;

import java.util.ArrayList;
import java.util.List;

/// A heading with the indented lines below it, as in `suites.txt` and `expected-failures.txt`.
record Section(String heading, List<String> entries) {

    /// Skips blank lines and comments, which begin with `#`.
    static List<Section> parse(List<String> lines) {
        List<Section> sections = new ArrayList<>();
        for (String line : lines) {
            if (line.isBlank() || line.strip().startsWith("#")) {
                continue;
            }
            if (!Character.isWhitespace(line.charAt(0))) {
                sections.add(new Section(line.strip(), new ArrayList<>()));
            } else if (sections.isEmpty()) {
                throw new IllegalArgumentException("'%s' has no heading".formatted(line.strip()));
            } else {
                sections.getLast().entries().add(line.strip());
            }
        }
        for (Section section : sections) {
            if (section.entries().isEmpty()) {
                throw new IllegalArgumentException(
                        "'%s' has no indented line below it".formatted(section.heading()));
            }
        }
        return sections;
    }
}
