package proglog.kafkatest.dropin;

import java.io.IOException;
import java.io.InputStream;
import java.lang.invoke.MethodHandles;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;
import proglog.kafkatest.TestBroker;

/// Changes the classes of Spring and Testcontainers that start Kafka, unless the system property
/// `proglog.dropin` is `false`. The JUnit Platform calls it before it looks for tests. Thread-safe.
public final class DropIn implements LauncherSessionListener {

    private static final String PROPERTY = "proglog.dropin";
    private static final String WAY_BACK = "-D" + PROPERTY + "=false runs the tests on Kafka";
    private static final String SPRING = "org.springframework.kafka.test.EmbeddedKafka";
    private static final ClassLoader LOADER = DropIn.class.getClassLoader();
    private static final AtomicBoolean IS_ANNOUNCED = new AtomicBoolean();

    private static boolean isDone; // guarded by the class

    /// For the JUnit Platform.
    public DropIn() {}

    @Override
    public void launcherSessionOpened(LauncherSession session) {
        String value = System.getProperty(PROPERTY, "true");
        if (!value.matches("(?i)true|false|")) {
            throw new IllegalArgumentException(
                    "%s is '%s', but must be true or false".formatted(PROPERTY, value));
        } else if (!value.equalsIgnoreCase("false")) {
            changeClasses();
        }
    }

    // A lambda loads the class of a patch only when its library is there.
    private static synchronized void changeClasses() {
        if (isDone) {
            return;
        }
        if (exists(SPRING + "Broker") && !exists(SPRING + "KraftBroker")) {
            throw misfit(SPRING + "Broker", new IllegalArgumentException("it is older than 3.1"));
        }
        change(
                SPRING + "KraftBroker",
                SPRING + "Broker",
                code -> EmbeddedBrokerPatch.ofKraft(code));
        change(
                SPRING + "ZKBroker",
                SPRING + "Broker",
                code -> EmbeddedBrokerPatch.ofZooKeeper(code));
        String old = "org.testcontainers.containers.";
        change(old + "KafkaContainer", old + "GenericContainer", ContainerPatch::apply);
        String own = "org.testcontainers.kafka.";
        change(own + "KafkaContainer", own + "ProglogNeighbour", ContainerPatch::apply);
        change(own + "ConfluentKafkaContainer", own + "ProglogNeighbour", ContainerPatch::apply);
        isDone = true;
    }

    private static boolean exists(String type) {
        return LOADER.getResource(file(type)) != null;
    }

    private static String file(String type) {
        return type.replace('.', '/') + ".class";
    }

    // Only a `neighbour` in its package may define `type`.
    private static void change(String type, String neighbour, UnaryOperator<byte[]> patch) {
        try (InputStream code = LOADER.getResourceAsStream(file(type))) {
            if (code != null) {
                MethodHandles.privateLookupIn(
                                Class.forName(neighbour, false, LOADER), MethodHandles.lookup())
                        .defineClass(patch.apply(code.readAllBytes()));
            }
        } catch (IOException
                | ReflectiveOperationException
                | RuntimeException
                | LinkageError cause) {
            throw misfit(type, cause);
        }
    }

    static IllegalStateException misfit(String type, Throwable cause) {
        return new IllegalStateException(
                "proglog-kafka-dropin does not fit this version of %s (%s); %s"
                        .formatted(type, cause, WAY_BACK),
                cause);
    }

    static UnsupportedOperationException unserved(String what) {
        return new UnsupportedOperationException(
                "Proglog stands in for Kafka, and cannot serve %s; %s".formatted(what, WAY_BACK));
    }

    static TestBroker start(Map<String, String> settings) {
        if (!IS_ANNOUNCED.getAndSet(true)) {
            System.err.println("proglog: Proglog stands in for Kafka; " + WAY_BACK);
        }
        try {
            return TestBroker.start(settings);
        } catch (IllegalStateException failure) {
            throw new IllegalStateException(
                    WAY_BACK + ", but here " + failure.getMessage(), failure);
        }
    }

    static int port(TestBroker broker) {
        return Integer.parseInt(broker.bootstrapServers().replaceAll(".*:", ""));
    }

    /// The setting `listeners` with free ports. Their names and protocols stay, so that the broker
    /// rejects one with SSL or SASL.
    static String onFreePorts(String listeners) {
        return listeners.replaceAll(":\\d+\\s*(,|$)", ":0$1");
    }
}
