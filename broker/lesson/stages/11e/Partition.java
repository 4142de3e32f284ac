package mylog.broker;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import proglog.course.broker.Broker;
import proglog.course.broker.Item;
import proglog.course.broker.Machine;
import proglog.course.broker.Page;

/// The records of one partition. Not thread-safe.
///
/// A marker changes no record. It notes the outcome, and `read` looks that up, so it does not
/// matter whether a marker comes twice, or before a record.
final class Partition implements Machine {

    sealed interface Request {}

    record Append(Stamp stamp, Item item, Optional<Transactions.Id> transaction)
            implements Request {}

    record Marker(Transactions.Id transaction, boolean commits) implements Request {}

    record Read(long offset) implements Request {}

    private final List<Append> records = new ArrayList<>();
    private final Retries retries = new Retries();
    private final Map<Transactions.Id, Boolean> outcomes = new HashMap<>();

    @Override
    public Object apply(Object request, long now) {
        return switch ((Request) request) {
            case Append append -> retries.admit(append.stamp()) && records.add(append);
            case Marker marker -> outcomes.put(marker.transaction(), marker.commits()) == null;
            case Read(long offset) -> read(offset);
        };
    }

    private Page read(long offset) {
        List<Item> items = new ArrayList<>();
        long next = offset;
        for (; next < records.size() && items.size() < Broker.PAGE_ITEMS; next++) {
            Append record = records.get((int) next);
            if (!record.transaction().map(outcomes::containsKey).orElse(true)) {
                break; // the last stable offset
            }
            if (record.transaction().map(id -> outcomes.getOrDefault(id, false)).orElse(true)) {
                items.add(record.item());
            }
        }
        return new Page(items, next);
    }
}
