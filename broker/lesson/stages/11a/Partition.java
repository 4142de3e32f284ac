package mylog.broker;

import java.util.ArrayList;
import java.util.List;
import proglog.course.broker.Broker;
import proglog.course.broker.Item;
import proglog.course.broker.Machine;
import proglog.course.broker.Page;

/// The records of one partition. Not thread-safe.
final class Partition implements Machine {

    sealed interface Request {}

    record Append(Stamp stamp, Item item) implements Request {}

    record Read(long offset) implements Request {}

    private final List<Append> records = new ArrayList<>();
    private final Retries retries = new Retries();

    @Override
    public Object apply(Object request, long now) {
        return switch ((Request) request) {
            case Append append -> retries.admit(append.stamp()) && records.add(append);
            case Read(long offset) -> read(offset);
        };
    }

    private Page read(long offset) {
        List<Item> items = new ArrayList<>();
        long next = offset;
        for (; next < records.size() && items.size() < Broker.PAGE_ITEMS; next++) {
            items.add(records.get((int) next).item());
        }
        return new Page(items, next);
    }
}
