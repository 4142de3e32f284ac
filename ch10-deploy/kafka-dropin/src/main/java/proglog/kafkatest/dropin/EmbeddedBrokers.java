package proglog.kafkatest.dropin;

import static java.util.stream.Collectors.joining;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ReflectionUtils;
import proglog.kafkatest.TestBroker;

/// What Spring's embedded brokers call after their [EmbeddedBrokerPatch], and no test should. Each
/// method takes Spring's object, and reads its fields. One broker stands in for any number.
/// Thread-safe.
public final class EmbeddedBrokers {

    static final Set<String> FIELDS =
            Set.of(
                    "brokerListProperty",
                    "brokerProperties",
                    "count",
                    "initialized",
                    "kafkaPorts",
                    "partitionsPerTopic",
                    "topics");

    private static final String LISTENERS = "listeners";
    private static final Map<Object, TestBroker> RUNNING =
            Collections.synchronizedMap(new WeakHashMap<>());

    private EmbeddedBrokers() {}

    /// As Spring's class does, it listens on a free port whatever the settings say.
    public static void startKraft(Object spring) {
        if (!field(spring, "initialized", AtomicBoolean.class).getAndSet(true)) {
            Map<String, String> settings = settings(spring);
            settings.remove("advertised.listeners");
            settings.computeIfPresent(LISTENERS, (name, value) -> DropIn.onFreePorts(value));
            announce(spring, start(spring, settings).bootstrapServers());
        }
    }

    /// As Spring's class does, it obeys fixed ports.
    public static void startZooKeeper(Object spring) {
        if (!field(spring, "initialized", AtomicBoolean.class).getAndSet(true)) {
            int[] ports = field(spring, "kafkaPorts", int[].class);
            Map<String, String> settings = settings(spring);
            settings.remove("broker.id"); // the node has its own, as with KRaft
            settings.putIfAbsent(
                    LISTENERS,
                    IntStream.range(0, ports.length)
                            .mapToObj(i ->
                                    "PLAINTEXT%s://localhost:%s"
                                            .formatted(i == 0 ? "" : i, ports[i]))
                            .collect(joining(",")));
            int first = DropIn.port(start(spring, settings));
            Arrays.setAll(ports, i -> ports[i] == 0 ? first : ports[i]);
            announce(spring, (String) call(spring, "getBrokersAsString"));
        }
    }

    // Kafka 3 ignores `port`, and the data ends with the broker wherever it lies.
    private static Map<String, String> settings(Object spring) {
        Map<String, String> settings = new HashMap<>();
        Map<?, ?> given = field(spring, "brokerProperties", Map.class);
        given.forEach((name, value) -> settings.put(name.toString(), value.toString().strip()));
        List.of("port", "log.dir", "log.dirs").forEach(settings::remove);
        settings.putIfAbsent("num.partitions", String.valueOf(partitions(spring)));
        return settings;
    }

    private static int partitions(Object spring) {
        return field(spring, "partitionsPerTopic", Integer.class);
    }

    private static TestBroker start(Object spring, Map<String, String> settings) {
        TestBroker broker = DropIn.start(settings);
        try {
            for (Object topic : field(spring, "topics", Set.class)) {
                broker.createTopic(topic.toString(), partitions(spring));
            }
        } catch (RuntimeException failure) {
            broker.close();
            throw failure;
        }
        RUNNING.put(spring, broker);
        int count = field(spring, "count", Integer.class);
        if (count > 1) {
            System.err.println("proglog: warning: one broker stands in for " + count);
        }
        return broker;
    }

    private static void announce(Object spring, String address) {
        addressProperties(spring).forEach(name -> System.setProperty(name, address));
    }

    private static Stream<String> addressProperties(Object spring) {
        return Stream.concat(
                Stream.of("spring.embedded.kafka.brokers"),
                Stream.ofNullable((String) value(spring, "brokerListProperty")));
    }

    /// As Spring's class does, it leaves the system properties.
    public static void stopKraft(Object spring) {
        TestBroker broker = RUNNING.remove(spring);
        if (broker != null) {
            broker.close();
        }
    }

    /// As Spring's class does, it clears the system properties.
    public static void stopZooKeeper(Object spring) {
        addressProperties(spring).forEach(System::clearProperty);
        stopKraft(spring);
    }

    /// The test broker, while it is open.
    public static @Nullable Object brokerOrNull(Object spring) {
        return RUNNING.get(spring);
    }

    private static TestBroker broker(Object spring) {
        TestBroker broker = RUNNING.get(spring);
        if (broker == null) {
            throw new IllegalStateException("the embedded broker has not started, or is destroyed");
        }
        return broker;
    }

    /// The bootstrap servers.
    public static Object address(Object spring) {
        return broker(spring).bootstrapServers();
    }

    /// Spring's `BrokerAddress` of the only broker.
    public static Object brokerAddress(Object spring) {
        requireOne(spring);
        return ((Object[]) call(spring, "getBrokerAddresses"))[0];
    }

    /// Kills the only broker.
    public static void kill(Object spring) {
        requireOne(spring);
        broker(spring).kill();
    }

    /// Restarts the only broker.
    public static void restart(Object spring) {
        requireOne(spring);
        broker(spring).restart();
    }

    private static void requireOne(Object spring) {
        if (field(spring, "count", Integer.class) > 1) {
            throw DropIn.unserved("one of several brokers");
        }
    }

    /// Fails a `method` that needs Kafka's server.
    @SuppressWarnings("DoNotCallSuggester") // only changed byte code calls it
    public static void reject(Object method) {
        throw DropIn.unserved(method + "(), which needs Kafka's server");
    }

    private static <T> T field(Object spring, String name, Class<T> type) {
        Object value = value(spring, name);
        if (value == null || !type.isInstance(value)) {
            throw DropIn.misfit(
                    spring.getClass().getName(),
                    new IllegalArgumentException(name + " is no " + type.getSimpleName()));
        }
        return type.cast(value);
    }

    private static @Nullable Object value(Object spring, String name) {
        Field field = Objects.requireNonNull(ReflectionUtils.findField(spring.getClass(), name));
        ReflectionUtils.makeAccessible(field);
        return ReflectionUtils.getField(field, spring);
    }

    private static Object call(Object spring, String name) {
        Method method = Objects.requireNonNull(ReflectionUtils.findMethod(spring.getClass(), name));
        return Objects.requireNonNull(ReflectionUtils.invokeMethod(method, spring));
    }
}
