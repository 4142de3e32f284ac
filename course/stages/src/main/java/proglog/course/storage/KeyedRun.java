package proglog.course.storage;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// One process that uses a [KeyedLog]. Each method throws a `Story` if the log breaks a promise.
///
/// @param appended every record that was ever acknowledged, by offset
record KeyedRun(Run run, KeyedLog log, List<KeyedRecord> appended) {

    private static final int SPARE_BYTES = 16 << 10;
    private static final int MOST_SHOWN = 8;

    /// Appends `key=value` as a record, and a bare `key` as a tombstone.
    void append(String... changes) {
        for (String change : changes) {
            if (!tryAppend(change)) {
                throw run.story("An append fails on a disk that works.");
            }
        }
    }

    boolean tryAppend(String change) {
        String[] parts = change.split("=", 2);
        Optional<String> value = parts.length == 2 ? Optional.of(parts[1]) : Optional.empty();
        String name =
                "append(%s, %s)".formatted(parts[0], value.map(History::quoted).orElse("no value"));
        Optional<Long> returned = run.attempt(name, () -> log.append(parts[0], value));
        returned.ifPresent(offset -> {
            run.history().say(name, "returns " + offset);
            if (offset != appended.size()) {
                throw run.history()
                        .story(
                                "The append should have returned offset " + appended.size() + ".",
                                "An offset is never used twice. Does the next offset follow that of"
                                    + " the last record, and does compaction keep that record even"
                                    + " if it is a tombstone?");
            }
            appended.add(new KeyedRecord(offset, parts[0], value));
        });
        return returned.isPresent();
    }

    boolean tryCompact(long horizon) {
        return run.attempt(
                        "compact(" + horizon + ")",
                        () -> {
                            log.compact(horizon);
                            return true;
                        })
                .isPresent();
    }

    void compactUnread(long horizon) {
        if (!tryCompact(horizon)) {
            throw run.story("Compaction fails on a disk that works.");
        }
    }

    /// Compacts the log, which must then have no obsolete records or files.
    void compact(long horizon) {
        compactUnread(horizon);
        Map<String, KeyedRecord> latest = latest(appended);
        long allowed = SPARE_BYTES;
        for (KeyedRecord record : verify(horizon)) {
            boolean isObsolete =
                    !record.equals(latest.get(record.key())) || isExpired(record, horizon);
            if (isObsolete && !record.equals(appended.getLast())) {
                throw run.story("Compaction has kept the obsolete record [" + record + "].");
            }
            allowed += 2L * record.encode().length;
        }
        long used = run.disk().contents().values().stream().mapToLong(file -> file.length).sum();
        if (used > allowed) {
            throw run.history()
                    .story(
                            "The files take %s bytes, and the limit is %s."
                                    .formatted(used, allowed),
                            "Do you delete the old generations, including those that a crash left"
                                    + " behind?");
        }
    }

    /// Returns the log's records, which must yield the same table as all appended records do.
    List<KeyedRecord> verify(long horizon) {
        List<KeyedRecord> found = readAll();
        run.history()
                .say(
                        "The log now has "
                                + (found.size() > MOST_SHOWN ? found.size() + " records" : found)
                                + ".");
        Map<String, KeyedRecord> table = latest(found);
        for (KeyedRecord latest : latest(appended).values()) {
            KeyedRecord shown = table.get(latest.key());
            if (latest.isTombstone() && shown != null && !shown.isTombstone()) {
                throw run.story("The deleted key " + latest.key() + " has come back.");
            }
            if (!latest.equals(shown) && !isExpired(latest, horizon)) {
                throw run.story("The log has lost [" + latest + "], the latest record of its key.");
            }
        }
        return found;
    }

    // Backwards, so that the record that follows a gap is known when the gap is read.
    private List<KeyedRecord> readAll() {
        List<KeyedRecord> found = new ArrayList<>();
        // The first offset is far beyond the end, and is 0 as an int.
        for (long offset = 1L << 32; offset >= 0; offset = Math.min(offset - 1, appended.size())) {
            long from = offset;
            String name = "readFrom(" + from + ")";
            Optional<KeyedRecord> read = run.succeed(name, () -> log.readFrom(from));
            if (offset < appended.size() && read.equals(Optional.of(appended.get((int) offset)))) {
                found.addFirst(read.orElseThrow());
            } else if (!read.equals(found.stream().findFirst())) {
                run.history()
                        .say(
                                name,
                                "returns "
                                        + read.map(record -> "[" + record + "]").orElse("nothing"));
                throw run.story(
                        "A read must return the next record that exists, with its original"
                                + " offset.");
            }
        }
        return found;
    }

    void stop() {
        run.succeed(
                "close",
                () -> {
                    log.close();
                    return true;
                });
        run.stop();
    }

    private static boolean isExpired(KeyedRecord record, long horizon) {
        return record.isTombstone() && record.offset() < horizon;
    }

    private static Map<String, KeyedRecord> latest(List<KeyedRecord> records) {
        Map<String, KeyedRecord> latest = new HashMap<>();
        records.forEach(record -> latest.put(record.key(), record));
        return latest;
    }
}
