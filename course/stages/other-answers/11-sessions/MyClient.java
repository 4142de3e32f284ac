package mylog.broker;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import proglog.course.broker.Assignment;
import proglog.course.broker.BrokerClient;
import proglog.course.broker.Delivery;
import proglog.course.broker.Item;
import proglog.course.broker.Layout;
import proglog.course.broker.Network;
import proglog.course.broker.Outcome;
import proglog.course.broker.Page;
import proglog.course.broker.Producer;
import proglog.course.broker.Reply;

/// A client that begins without a layout, and sleeps after every call in vain.
final class MyClient implements BrokerClient {

    private final Network network;
    private final Map<String, Integer> misses = new HashMap<>();
    private Layout layout;
    private int calls;

    MyClient(Network network) {
        this.network = network;
    }

    private List<String> replicas(String log) {
        if (log.equals(Layout.CATALOGUE) || log.equals(Layout.COORDINATOR)) {
            return network.firstLayout().nodes();
        }
        if (layout == null || layout.replicas(log).isEmpty()) {
            layout = call(Layout.CATALOGUE, "layout");
        }
        if (layout.replicas(log).isEmpty()) {
            throw new IllegalArgumentException(log);
        }
        return layout.replicas(log);
    }

    @SuppressWarnings("unchecked") // the verb decides the type
    <T> T call(String log, String verb, Object... words) {
        var call = new Sessions.Call(network.id(), ++calls, verb, List.of(words));
        for (int tries = 1; ; tries++) {
            List<String> nodes = replicas(log);
            String node = nodes.get(misses.getOrDefault(log, 0) % nodes.size());
            if (network.call(node, log, call) instanceof Reply.Applied applied) {
                return (T) applied.response();
            }
            misses.merge(log, 1, Integer::sum);
            network.sleep(1);
            if (tries % nodes.size() == 0) {
                layout = null;
            }
        }
    }

    <T> T ask(String verb, Object... words) {
        return call(Layout.COORDINATOR, verb, words);
    }

    private List<String> partitions(String topic) {
        replicas(Layout.partition(topic, 0));
        return layout.partitions(topic);
    }

    private String partition(String topic, String key) {
        return Layout.partition(topic, Math.floorMod(key.hashCode(), partitions(topic).size()));
    }

    @Override
    public void send(String topic, String key, String value) {
        call(partition(topic, key), "append", -1, new Item(key, value));
    }

    @Override
    public Page read(String partition, long offset) {
        return call(partition, "read", offset);
    }

    @Override
    public void create(String topic, int count) {
        layout = call(Layout.CATALOGUE, "create", topic, count);
    }

    @Override
    public void move(String partition, List<String> nodes) {
        layout = call(Layout.CATALOGUE, "move", partition, nodes);
    }

    @Override
    public long position(String group, String partition) {
        return ask("position", group, partition);
    }

    @Override
    public void consume(String group, String partition, Delivery delivery, Consumer<Item> handler) {
        long from = position(group, partition);
        Page page = read(partition, from);
        Runnable store = () -> ask("store", group, partition, page.next());
        List<Runnable> steps = List.of(store, () -> page.items().forEach(handler));
        if (page.next() != from) {
            (delivery == Delivery.AT_MOST_ONCE ? steps : steps.reversed()).forEach(Runnable::run);
        }
    }

    @Override
    public Assignment heartbeat(String group, String topic) {
        return ask("beat", group, partitions(topic));
    }

    @Override
    public boolean commit(Assignment assignment, String partition, long offset) {
        return ask("commit", assignment, partition, offset);
    }

    @Override
    public void poll(String group, String topic, Consumer<Item> handler) {
        Assignment own = heartbeat(group, topic);
        for (String partition : own.partitions().reversed()) {
            Page page = read(partition, position(group, partition));
            page.items().forEach(handler);
            if (!commit(own, partition, page.next())) {
                return;
            }
        }
    }

    @Override
    public Producer producer(String name) {
        int epoch = ask("epoch", name);
        return new Producer() {
            private final Map<String, Boolean> enlisted = new HashMap<>();
            private Integer open;

            private int number() {
                if (open == null) {
                    open = ask("begin", name, epoch);
                }
                return open;
            }

            @Override
            public void send(String topic, String key, String value) {
                String log = partition(topic, key);
                if (enlisted.computeIfAbsent(log, _ -> ask("enlist", log, number()))) {
                    call(log, "append", number(), new Item(key, value));
                }
            }

            @Override
            public void advance(Assignment assignment, String partition, long offset) {
                ask("advance", assignment, partition, offset, number());
            }

            @Override
            public Outcome commit() {
                return end(true);
            }

            @Override
            public void abort() {
                end(false);
            }

            private Outcome end(boolean commits) {
                Outcome outcome = open == null ? Outcome.COMMITTED : ask("end", commits, open);
                open = null;
                enlisted.clear();
                return outcome;
            }
        };
    }
}
