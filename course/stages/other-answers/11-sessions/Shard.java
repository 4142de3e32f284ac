package mylog.broker;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import proglog.course.broker.Broker;
import proglog.course.broker.Item;
import proglog.course.broker.Page;

/// A partition whose pages span five offsets, however few records those have.
final class Shard extends Sessions {

    private final List<Item> slots = new ArrayList<>(); // null for a marker or an aborted record
    private final Map<Integer, List<Integer>> open = new LinkedHashMap<>();
    private final Set<Integer> marked = new HashSet<>();

    @Override
    Object serve(Call call, long now) {
        if (call.verb().equals("read")) {
            long from = call.at(0);
            int stable = open.isEmpty() ? slots.size() : open.values().iterator().next().getFirst();
            long to = Math.max(from, Math.min(stable, from + Broker.PAGE_ITEMS));
            var span = slots.stream().skip(from).limit(to - from);
            return new Page(span.filter(Objects::nonNull).toList(), to);
        }
        int transaction = call.at(0);
        if (marked.contains(transaction)) {
            return null;
        }
        if (call.verb().equals("mark")) {
            marked.add(transaction);
            List<Integer> offsets = open.remove(transaction);
            if (offsets != null && !call.<Boolean>at(1)) {
                offsets.forEach(offset -> slots.set(offset, null));
            }
            return slots.add(null);
        }
        if (transaction >= 0) {
            open.computeIfAbsent(transaction, _ -> new ArrayList<>()).add(slots.size());
        }
        return slots.add(call.<Item>at(1));
    }
}
