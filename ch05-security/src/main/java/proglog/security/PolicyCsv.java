package proglog.security;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;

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
        CSVFormat format =
                CSVFormat.DEFAULT
                        .builder()
                        .setDelimiter(separator)
                        .setIgnoreSurroundingSpaces(true)
                        .setTrailingData(true)
                        .get();
        List<String> fields = new ArrayList<>();
        try (CSVParser parser = CSVParser.parse(line, format)) {
            parser.forEach(row -> row.forEach(field -> fields.add(field.strip())));
        } catch (IOException | UncheckedIOException malformed) {
            throw new IllegalArgumentException("a quote is not closed", malformed);
        }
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
