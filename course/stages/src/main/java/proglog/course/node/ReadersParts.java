package proglog.course.node;

import io.opentelemetry.api.OpenTelemetry;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import proglog.consensus.Consensus;
import proglog.course.NodeConfig;
import proglog.course.RunningNode;
import proglog.course.observability.LocalTelemetry;

/// Finds the reader's classes of this chapter by their names, because a project's `Main` and `Pod`
/// may be older than they are.
public final class ReadersParts {

    private ReadersParts() {}

    /// `engine` inside the reader's `TracedRaft`; just `engine` before stage cluster-trace.
    static NodeConfig.Engine traced(NodeConfig.Engine engine, OpenTelemetry telemetry)
            throws IOException {
        try {
            return (NodeConfig.Engine)
                    call(
                            "TracedRaft",
                            "around",
                            List.of(NodeConfig.Engine.class, OpenTelemetry.class),
                            engine,
                            telemetry);
        } catch (IOException failure) {
            if (failure.getCause() instanceof ClassNotFoundException
                    || failure.getCause() instanceof UnsupportedOperationException) {
                return engine;
            }
            throw failure;
        }
    }

    /// Starts the main road's `Node`.
    public static RunningNode startPlain(NodeConfig config) throws IOException {
        return (RunningNode) call("Node", "start", List.of(NodeConfig.class), config);
    }

    /// Starts a `SecureNode` that serves only the client root, and prints its spans.
    public static ProbedNode startSecure(NodeConfig config, Path certs) throws IOException {
        var pod =
                new PodConfig(
                        config.rpcSocket(), certs, "root produce consume", LocalTelemetry.start(0));
        var traced =
                new NodeConfig(
                        config.self(),
                        config.folder(),
                        config.isFounder(),
                        config.gossipPort(),
                        config.seeds(),
                        config.grace(),
                        traced(config.engine(), pod.telemetry()));
        return (ProbedNode)
                call(
                        "SecureNode",
                        "start",
                        List.of(NodeConfig.class, PodConfig.class),
                        traced,
                        pod);
    }

    /// One round of the reader's admission.
    static void admit(Consensus<?> raft, Map<String, String> members) throws IOException {
        var _ = call("Admission", "admit", List.of(Consensus.class, Map.class), raft, members);
    }

    private static Object call(
            String type, String method, List<Class<?>> parameters, Object... arguments)
            throws IOException {
        try {
            return Class.forName("mylog.node." + type)
                    .getMethod(method, parameters.toArray(Class<?>[]::new))
                    .invoke(null, arguments);
        } catch (InvocationTargetException e) {
            throw new IOException(
                    "%s.%s throws %s".formatted(type, method, e.getCause()), e.getCause());
        } catch (ClassNotFoundException e) {
            throw new IOException(
                    "the project has no class %s: run ./learn road full".formatted(type), e);
        } catch (ReflectiveOperationException e) {
            throw new IOException(
                    "%s.%s must be public, as in its starter".formatted(type, method), e);
        }
    }
}
