package mylog.broker;

import java.util.Comparator;
import java.util.List;
import proglog.course.broker.Catalogue;
import proglog.course.broker.Layout;

/// Which logs exist, and where. Each response is the layout. Not thread-safe.
final class MyCatalogue implements Catalogue {

    private static final int REPLICAS = 3;

    sealed interface Request {}

    record Fetch() implements Request {}

    record Create(String topic, int count) implements Request {}

    record Move(Stamp stamp, String partition, List<String> nodes) implements Request {}

    private final Retries retries = new Retries();
    private Layout layout;

    MyCatalogue(Layout first) {
        this.layout = first;
    }

    @Override
    public Layout layout() {
        return layout;
    }

    @Override
    public Object apply(Object request, long now) {
        switch ((Request) request) {
            case Fetch _ -> {}
            case Create(String topic, int count) -> create(topic, count);
            case Move move -> {
                if (retries.admit(move.stamp())) {
                    layout = layout.with(move.partition(), move.nodes());
                }
            }
        }
        return layout;
    }

    private void create(String topic, int count) {
        if (layout.partitions(topic).isEmpty()) {
            for (int number = 0; number < count; number++) {
                layout = layout.with(Layout.partition(topic, number), idlest());
            }
        }
    }

    private List<String> idlest() {
        return layout.nodes().stream()
                .sorted(Comparator.comparingLong(this::load))
                .limit(REPLICAS)
                .toList();
    }

    private long load(String node) {
        return layout.logs().values().stream().filter(nodes -> nodes.contains(node)).count();
    }
}
