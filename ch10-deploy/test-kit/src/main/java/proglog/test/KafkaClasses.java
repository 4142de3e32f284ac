package proglog.test;

import io.opentelemetry.api.metrics.Meter;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Objects;
import proglog.grpc.Parts;
import proglog.kafka.KafkaConfig;
import proglog.kafka.network.KafkaListener;
import proglog.kafka.network.KafkaTls;
import proglog.observability.Telemetry;
import proglog.security.Security;
import proglog.topics.Topics;

/// Loads the node's Kafka port with a `kafka-clients` of its own. The port needs classes that
/// differ between versions of that library, and the application may use any version.
final class KafkaClasses extends URLClassLoader {

    private static final String LIBRARY = "kafka-clients.jar";

    // The caller makes the port's settings, so both loaders must have the same classes for them.
    private static final List<Class<?>> SHARED =
            List.of(KafkaConfig.class, KafkaListener.class, KafkaTls.class);

    private KafkaClasses(URL library) {
        super(new URL[] {library}, KafkaClasses.class.getClassLoader());
    }

    /// Starts a port as `KafkaPort.start` does, adds it to `parts`, and returns its address. The
    /// library is copied to `folder`.
    static InetSocketAddress start(
            KafkaConfig config, Topics topics, Security security, Path folder, Parts parts)
            throws IOException {
        try (InputStream library =
                Objects.requireNonNull(KafkaClasses.class.getResourceAsStream(LIBRARY))) {
            Files.copy(library, folder.resolve(LIBRARY), StandardCopyOption.REPLACE_EXISTING);
        }
        KafkaClasses own =
                parts.add(
                        new KafkaClasses(folder.resolve(LIBRARY).toUri().toURL()),
                        KafkaClasses::stop);
        try {
            Class<?> type = own.loadClass("proglog.kafka.KafkaPort");
            Object port =
                    type.getMethod(
                                    "start",
                                    KafkaConfig.class,
                                    Topics.class,
                                    Security.class,
                                    Meter.class,
                                    String.class)
                            .invoke(
                                    null,
                                    config,
                                    topics,
                                    security,
                                    Telemetry.off().meter(),
                                    "test");
            parts.add((AutoCloseable) port, KafkaClasses::stop);
            return (InetSocketAddress) type.getMethod("address").invoke(port);
        } catch (ReflectiveOperationException failure) {
            Throwable cause = Objects.requireNonNullElse(failure.getCause(), failure);
            throw new IOException(cause.getMessage(), cause);
        }
    }

    private static void stop(AutoCloseable part) {
        try {
            part.close();
        } catch (Exception failure) {
            throw new IllegalStateException(failure);
        }
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        boolean isOfPort =
                name.startsWith("proglog.kafka.")
                        && SHARED.stream().noneMatch(type -> name.startsWith(type.getName()));
        if (!isOfPort && !name.startsWith("org.apache.kafka.")) {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name)) {
            Class<?> loaded = findLoadedClass(name);
            if (loaded != null) {
                return loaded;
            }
            return isOfPort ? defineAgain(name) : findClass(name);
        }
    }

    private Class<?> defineAgain(String name) throws ClassNotFoundException {
        try (InputStream file =
                getParent().getResourceAsStream(name.replace('.', '/') + ".class")) {
            if (file == null) {
                throw new ClassNotFoundException(name);
            }
            byte[] bytes = file.readAllBytes();
            return defineClass(name, bytes, 0, bytes.length);
        } catch (IOException failure) {
            throw new ClassNotFoundException(name, failure);
        }
    }
}
