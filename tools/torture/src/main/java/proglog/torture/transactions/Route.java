package proglog.torture.transactions;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Random;

/// The way by which one of Kafka's clients reaches the nodes. For many threads.
public final class Route implements AutoCloseable {

    private final Map<String, Object> settings;
    private final Closeable proxy;

    private Route(Map<String, Object> settings, Closeable proxy) {
        this.settings = Map.copyOf(settings);
        this.proxy = proxy;
    }

    /// That of a client with `settings`, which has nothing to close.
    public static Route direct(Map<String, Object> settings) {
        return new Route(settings, () -> {});
    }

    /// Opens a proxy that loses and delays responses, and passes every request.
    public static Route openLossy(Brokers brokers, Random random, Harness harness) {
        var faults = RequestFaults.ofResponses(random, harness);
        Proxy proxy = new Proxy(brokers.sockets(), Protocol.KIP_890, faults);
        return new Route(through(proxy, brokers), proxy::close);
    }

    /// The settings of a client of `proxy`.
    static Map<String, Object> through(Proxy proxy, Brokers brokers) {
        return Map.of(
                "bootstrap.servers", brokers.behind(proxy),
                "request.timeout.ms", (int) Topics.CALL.toMillis(),
                "metadata.max.age.ms", Topics.CALL.toMillis(),
                "metric.reporters", List.of());
    }

    /// The settings that make a client take this route.
    public Map<String, Object> settings() {
        return settings;
    }

    @Override
    public void close() {
        try {
            proxy.close();
        } catch (IOException failure) {
            throw new UncheckedIOException("the proxy cannot be closed", failure);
        }
    }
}
