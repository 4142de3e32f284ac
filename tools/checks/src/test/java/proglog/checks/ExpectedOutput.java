package proglog.checks;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What a page says a command prints. `…` stands for any text within a line; a line that is only
/// `…` stands for any number of lines.
record ExpectedOutput(List<String> lines) {

    private static final String ANYTHING = "…";

    boolean matches(List<String> printed) {
        return pattern(lines).matcher(text(printed)).matches();
    }

    /// Names the first line that does not match. A summary of failures has no room for more.
    String firstDifference(List<String> printed) {
        String text = text(printed);
        int matched = 0;
        int end = 0;
        for (; matched < lines.size(); matched++) {
            Matcher prefix = pattern(lines.subList(0, matched + 1)).matcher(text);
            if (!prefix.lookingAt()) {
                break;
            }
            end = prefix.end();
        }
        return "expected %s, but found %s"
                .formatted(first(lines.stream().skip(matched)), first(text.substring(end).lines()));
    }

    private static String first(Stream<String> lines) {
        return lines.findFirst().map("'%s'"::formatted).orElse("the end");
    }

    private static String text(List<String> lines) {
        return lines.stream().map(line -> line + "\n").collect(Collectors.joining());
    }

    private static Pattern pattern(List<String> lines) {
        StringBuilder pattern = new StringBuilder();
        for (String line : lines) {
            if (line.strip().equals(ANYTHING)) {
                pattern.append("(?:[^\n]*\n)*?");
            } else {
                for (String part : line.splitWithDelimiters(ANYTHING, 0)) {
                    pattern.append(part.equals(ANYTHING) ? "[^\n]*" : Pattern.quote(part));
                }
                pattern.append('\n');
            }
        }
        return Pattern.compile(pattern.toString());
    }
}
