package proglog.course.broker;

import java.util.List;

/// Some records of a partition, in order. Immutable.
///
/// @param next the offset at which the next read goes on
public record Page(List<Item> items, long next) {

    public Page {
        items = List.copyOf(items);
    }
}
