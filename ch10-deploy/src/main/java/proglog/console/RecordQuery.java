package proglog.console;

import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import proglog.Bytes;
import proglog.http.Request;

/// The records that a page wants to see. Immutable.
///
/// @param from where to begin: an offset, `first`, `next` or a time
/// @param before where to end, in the same way
/// @param contains what their values or keys contain; empty for all
/// @param count how many at most
/// @param isFresh whether every acknowledged record counts, also if this node lags
/// @param zone the zone of times without one
record RecordQuery(
        String from, String before, Bytes contains, int count, boolean isFresh, ZoneId zone) {

    private static final int MAX_COUNT = 100;

    /// The query of `request`. Throws an `IllegalArgumentException` if a parameter is missing,
    /// repeated or invalid.
    static RecordQuery of(Request request) {
        Map<String, List<String>> query = request.query();
        return new RecordQuery(
                one(query, "from", ""),
                one(query, "before", "next"),
                Bytes.utf8(verbatim(query, "contains")),
                count(one(query, "count", "")),
                isFresh(one(query, "fresh", "false")),
                zone(one(query, "zone", "")));
    }

    /// The parameter `name`, or `fallback` if it is absent or blank.
    static String one(Map<String, List<String>> query, String name, String fallback) {
        String text = verbatim(query, name);
        return text.isBlank() ? fallback : text;
    }

    /// The parameter `name` with all its spaces; empty if it is absent.
    static String verbatim(Map<String, List<String>> query, String name) {
        List<String> given = query.getOrDefault(name, List.of(""));
        if (given.size() > 1) {
            throw new IllegalArgumentException(name + " is given more than once");
        }
        return given.getFirst();
    }

    private static boolean isFresh(String text) {
        if (!text.matches("true|false")) {
            throw new IllegalArgumentException("fresh must be true or false");
        }
        return text.equals("true");
    }

    private static int count(String text) {
        if (!text.matches("\\d{1,3}") || Integer.parseInt(text) > MAX_COUNT) {
            throw new IllegalArgumentException("count must be a number from 0 to " + MAX_COUNT);
        }
        return Integer.parseInt(text);
    }

    static ZoneId zone(String text) {
        try {
            return text.isEmpty() ? ZoneId.systemDefault() : ZoneId.of(text);
        } catch (DateTimeException _) {
            throw new IllegalArgumentException("zone must be the name of a time zone");
        }
    }
}
