package proglog.topics;

import java.net.InetSocketAddress;
import proglog.HostPort;

/// A port of this node for clients. Immutable.
///
/// @param setting by which an operator changes `advertised`
/// @param bind the address it listens on
/// @param advertised the address that clients are told; the port 0 stands for the bound one
public record Endpoint(
        String setting, InetSocketAddress bind, HostPort advertised, boolean isEncrypted) {}
