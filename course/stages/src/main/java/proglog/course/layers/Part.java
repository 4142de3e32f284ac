package proglog.course.layers;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.util.List;
import java.util.Optional;

/// A class of the reader's, and the stage from which on a server can use it.
enum Part {
    FILES(3, "segments", "log", "storage.FileLog"),
    SERVICE(4, "streams", "service", "grpc.LogService"),
    TLS(5, "tls", "TLS", "security.Tls"),
    ACL(5, "acl", "ACL", "security.AccessList"),
    TELEMETRY(6, "counters", "telemetry", "observability.ObservedLog"),
    SERVER_LOG(6, "server-log", "server log", "observability.CallLogger"),
    WATCHDOG(6, "watchdog", "watchdog", "observability.Watchdog"),
    GOSSIP(7, "udp", "gossip", "discovery.Gossip");

    /// The system property in which `./learn run` names the stages that the reader has finished.
    static final String FINISHED = "proglog.course.finished";

    final int chapter;
    final String stage;
    final String title;
    private final String className;

    Part(int chapter, String stage, String title, String className) {
        this.chapter = chapter;
        this.stage = stage;
        this.title = title;
        this.className = "mylog." + className;
    }

    /// A call of a constructor or of a static method that the starter declares.
    interface Call {
        Object on(Class<?> type) throws ReflectiveOperationException, IOException;
    }

    boolean isFinished() {
        return List.of(System.getProperty(FINISHED, "").split(",", -1)).contains(stage);
    }

    /// What `call` returns; empty if the project lacks the class, or has only its starter.
    <T> Optional<T> make(Class<T> result, Call call) throws IOException {
        try {
            ClassLoader loader = Thread.currentThread().getContextClassLoader();
            return Optional.of(result.cast(call.on(loader.loadClass(className))));
        } catch (ClassNotFoundException _) {
            return Optional.empty();
        } catch (InvocationTargetException failure) {
            return switch (failure.getCause()) {
                case UnsupportedOperationException blank when isOfAStarter(blank) ->
                        Optional.empty();
                case IOException cause -> throw cause;
                case RuntimeException cause -> throw cause;
                case null, default -> throw new IOException(className + " has failed", failure);
            };
        } catch (ReflectiveOperationException failure) {
            throw new IOException(className + " lacks a public member of its starter", failure);
        }
    }

    private static boolean isOfAStarter(UnsupportedOperationException blank) {
        return String.valueOf(blank.getMessage()).startsWith("stage ");
    }
}
