package proglog.console;

import java.util.List;
import java.util.Map;
import proglog.Bytes;
import proglog.grpc.cli.ShownRecord;

/// The key that a record must have, and the texts that it must contain. An empty text matches every
/// record. Immutable.
///
/// @param header a part of a header's name or value, or `name=part of the value`
record RecordFilter(KeyFilter key, Bytes value, String header) {

    static RecordFilter of(Map<String, List<String>> query) {
        return new RecordFilter(
                KeyFilter.of(query),
                Bytes.utf8(RecordQuery.verbatim(query, "value")),
                RecordQuery.verbatim(query, "header"));
    }

    boolean isEmpty() {
        return key.isEmpty() && value.isEmpty() && header.isEmpty();
    }

    boolean matches(ShownRecord record) {
        return key.matches(record.key())
                && RecordSearch.contains(record.record().value(), value)
                && (header.isEmpty() || record.headers().stream().anyMatch(this::matchesHeader));
    }

    private boolean matchesHeader(Map.Entry<String, Bytes> found) {
        String name = found.getKey() + "=";
        Bytes part = Bytes.utf8(header.startsWith(name) ? header.substring(name.length()) : header);
        return RecordSearch.contains(Bytes.utf8(found.getKey()), Bytes.utf8(header))
                || RecordSearch.contains(found.getValue(), part);
    }
}
