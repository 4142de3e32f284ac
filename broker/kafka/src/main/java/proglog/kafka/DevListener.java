package proglog.kafka;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.function.BiFunction;
import proglog.HostPort;

/// An address on which the single node of `proglog dev` serves Kafka's clients, in plaintext.
/// Immutable.
///
/// @param bind the address it listens on
/// @param advertised the address that a client is told, by the local and the remote address of its
///   connection
public record DevListener(
        InetSocketAddress bind, BiFunction<InetAddress, InetAddress, HostPort> advertised) {}
