package proglog.course.exam;

import io.grpc.ChannelCredentials;
import io.grpc.InsecureChannelCredentials;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import proglog.consensus.Consensus;
import proglog.course.Engines;
import proglog.course.NodeConfig;
import proglog.course.RunningNode;
import proglog.course.node.PodConfig;
import proglog.course.node.ProbedNode;
import proglog.course.observability.LocalTelemetry;
import proglog.security.MutualTls;
import proglog.security.TlsFiles;

/// How to start the reader's node, and how to call it. It finds the reader's classes by their
/// names, so no project needs a file for the exam. Immutable.
record ReadersNode(RunningNode.Starter starter, ChannelCredentials credentials) {

    private static final String ACL = "root produce consume";

    static ReadersNode plain() {
        return new ReadersNode(
                config -> (RunningNode) call("Node", "start", List.of(NodeConfig.class), config),
                InsecureChannelCredentials.create());
    }

    /// @param certs gets new certificates, unless it has some
    static ReadersNode secure(Path certs) throws IOException {
        try (MutualTls tls =
                MutualTls.openClient(TlsFiles.in(Engines.certificates(certs), "root"))) {
            return new ReadersNode(config -> startSecure(config, certs), tls.client());
        }
    }

    /// Starts a `SecureNode` that serves only the client root.
    static ProbedNode startSecure(NodeConfig config, Path certs) throws IOException {
        var pod = new PodConfig(config.rpcSocket(), certs, ACL, LocalTelemetry.start(0));
        return (ProbedNode)
                call(
                        "SecureNode",
                        "start",
                        List.of(NodeConfig.class, PodConfig.class),
                        config,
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
            throw new IOException("%s.%s throws %s".formatted(type, method, e.getCause()), e);
        } catch (ReflectiveOperationException e) {
            throw new IOException(
                    "%s.%s must be public, as in its starter".formatted(type, method), e);
        }
    }
}
