package proglog.console;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import proglog.Bytes;
import proglog.CommitLog;
import proglog.LogRecord;
import proglog.OffsetRange;
import proglog.grpc.cli.LogPlace;
import proglog.grpc.cli.RecordJson;
import proglog.grpc.cli.ShownRecord;
import proglog.http.Handler;
import proglog.http.Request;
import proglog.http.Response;

/// The routes that show records, and save them to files. Thread-safe.
final class RecordRoutes {

    private static final int SHOWN_BYTES = 4096;
    private static final int LATEST_RECORDS = 12;
    private static final Bytes LINE_FEED = Bytes.utf8("\n");

    private final CommitLog log;
    private final RecordSearch search;
    private final Function<LogRecord, ShownRecord> shown;
    private final ReadPermits permits;
    private final RecordOutcomes outcomes;
    private final OptionalInt partition;

    /// @param first the lowest readable offset
    /// @param next one past the highest readable offset
    /// @param records the requested records
    /// @param end one past the last offset that was looked at
    /// @param until where the query ends: it has more to look at if this is above `end`
    private record Page(long first, long next, List<RecordView> records, long end, long until) {}

    /// The routes of the default log.
    RecordRoutes(CommitLog log, ReadPermits permits) {
        this(log, ShownRecord::of, permits, RecordOutcomes.NONE, OptionalInt.empty());
    }

    /// @param partition the number of `log` in its topic
    RecordRoutes(
            CommitLog log,
            Function<LogRecord, ShownRecord> shown,
            ReadPermits permits,
            RecordOutcomes outcomes,
            OptionalInt partition) {
        this.partition = partition;
        this.log = log;
        this.search = new RecordSearch(log, shown);
        this.shown = shown;
        this.permits = permits;
        this.outcomes = outcomes;
    }

    /// The routes by the end of their paths.
    Map<String, Handler> byName() {
        return Map.of(
                "records",
                this::read,
                "latest",
                _ -> LogResponses.json(this::latest),
                "value",
                this::value,
                "download",
                this::download);
    }

    /// `/console/records?from=<place>&count=<n>`, with the other parameters of [RecordQuery].
    Response read(Request request) {
        try {
            RecordQuery query = RecordQuery.of(request);
            return LogResponses.json(() -> page(query));
        } catch (IllegalArgumentException mistake) {
            return Response.error(400, String.valueOf(mistake.getMessage()));
        }
    }

    private Page page(RecordQuery query) {
        try (ReadPermits.Permit _ = permits.acquire()) {
            return page(search.find(query));
        }
    }

    private Page page(RecordSearch.Found found) {
        OffsetRange offsets = log.offsets();
        return new Page(
                offsets.first(),
                offsets.next(),
                marked(
                        found.records().stream()
                                .map(shown)
                                .map(record -> RecordView.of(record, SHOWN_BYTES))
                                .toList()),
                found.end(),
                found.until());
    }

    // `/console/latest`: the last records, newest first.
    private List<RecordView> latest() {
        try (ReadPermits.Permit _ = permits.acquire()) {
            BackwardReader reader = new BackwardReader(log, Long.MAX_VALUE, LATEST_RECORDS);
            List<RecordView> records = new ArrayList<>();
            while (records.size() < LATEST_RECORDS && !reader.isDone()) {
                reader.previous().stream()
                        .limit(LATEST_RECORDS - records.size())
                        .forEach(record ->
                                records.add(RecordView.of(shown.apply(record), SHOWN_BYTES)));
            }
            return marked(records);
        }
    }

    private List<RecordView> marked(List<RecordView> records) {
        Map<Long, String> found = outcomes.at(records.stream().map(RecordView::offset).toList());
        return records.stream().map(one -> one.with(found.getOrDefault(one.offset(), ""))).toList();
    }

    /// `/console/value?offset=<n>`: the value of a record, as it is; 204 for a null value.
    Response value(Request request) {
        List<Long> offsets = offsets(request);
        return offsets.size() == 1
                ? LogResponses.respond(() -> value(offsets.getFirst()))
                : Response.error(400, "offset must be the offset of a record");
    }

    private Response value(long offset) {
        try (ReadPermits.Permit _ = permits.acquire()) {
            if (valueOf(log.read(offset)).isNull()) {
                return Response.empty(204);
            }
        }
        return new RecordFile(log, permits, List.of(offset), record -> List.of(valueOf(record)))
                .response("application/octet-stream", "record-" + offset);
    }

    private Bytes valueOf(LogRecord record) {
        return shown.apply(record).record().value();
    }

    /// `/console/download?offset=<n>&offset=<n>…`: these records as `proglog consume --output
    /// readable` prints them. Like that command, it leaves out those that are not committed.
    Response download(Request request) {
        List<Long> offsets = offsets(request);
        return offsets.isEmpty()
                ? Response.error(400, "offset must be the offset of a record")
                : LogResponses.respond(() -> download(offsets));
    }

    private Response download(List<Long> offsets) {
        Map<Long, String> uncommitted = outcomes.at(offsets);
        if (uncommitted.containsValue(RecordOutcomes.UNKNOWN)) {
            return Response.error(
                    503, "the replica did not say which records are committed; try again");
        }
        List<Long> committed =
                offsets.stream().filter(offset -> !uncommitted.containsKey(offset)).toList();
        return new RecordFile(log, permits, committed, this::line)
                .response("application/x-ndjson", "records.jsonl");
    }

    private Iterable<Bytes> line(LogRecord record) {
        Iterable<Bytes> pieces = RecordJson.readablePieces(shown.apply(record), partition);
        return () ->
                Stream.concat(
                                StreamSupport.stream(pieces.spliterator(), false),
                                Stream.of(LINE_FEED))
                        .iterator();
    }

    /// The given offsets; none if one of them is invalid.
    private static List<Long> offsets(Request request) {
        List<String> given = request.query().getOrDefault("offset", List.of());
        return given.stream().allMatch(LogPlace::isOffset)
                ? given.stream().map(String::strip).map(Long::valueOf).toList()
                : List.of();
    }
}
