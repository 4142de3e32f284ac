package proglog.security;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/// The CSV format of a policy file, which people and spreadsheets write with different separators.
/// Immutable.
///
/// @param separator of the fields: a comma, a semicolon or a tab
record PolicyCsv(char separator) {

    private static final String SEPARATORS = ",;\t";

    /// The format of a file whose first line with fields is `line`.
    static PolicyCsv detect(String line) {
        return new PolicyCsv(
                (char)
                        line.chars()
                                .filter(c -> SEPARATORS.indexOf(c) >= 0)
                                .findFirst()
                                .orElse(','));
    }

    /// The fields of `line`, without empty ones at its end, which spreadsheets add. Throws an
    /// `IllegalArgumentException` if a quote is not closed.
    List<String> split(String line) {
        List<String> fields = new ArrayList<>();
        StringBuilder field = new StringBuilder();
        boolean isQuoted = false;
        for (int i = 0; i < line.length(); i++) {
            char c = line.charAt(i);
            if (c == '"' && isQuoted && line.startsWith("\"\"", i)) {
                field.append(c);
                i++;
            } else if (c == '"' && (isQuoted || field.toString().isBlank())) {
                isQuoted = !isQuoted;
            } else if (c == separator && !isQuoted) {
                fields.add(field.toString().strip());
                field.setLength(0);
            } else {
                field.append(c);
            }
        }
        if (isQuoted) {
            throw new IllegalArgumentException("a quote is not closed");
        }
        fields.add(field.toString().strip());
        while (!fields.isEmpty() && fields.getLast().isEmpty()) {
            fields.removeLast();
        }
        return fields;
    }

    /// A line in jCasbin's format: `type`, then the `values`.
    static String line(String type, List<String> values) {
        return values.stream()
                .map(value -> '"' + value.replace("\"", "\"\"") + '"')
                .collect(Collectors.joining(", ", type + ", ", ""));
    }
}
