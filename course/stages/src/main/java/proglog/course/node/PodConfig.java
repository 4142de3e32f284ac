package proglog.course.node;

import io.opentelemetry.api.OpenTelemetry;
import java.net.InetSocketAddress;
import java.nio.file.Path;

/// What a node on a network is given besides its `NodeConfig`. Immutable.
///
/// @param listen where it listens for clients, which call it by the DNS name in its `rpcAddress`
/// @param certs the folder of its certificates
/// @param acl the lines of its access list
public record PodConfig(
        InetSocketAddress listen, Path certs, String acl, OpenTelemetry telemetry) {}
