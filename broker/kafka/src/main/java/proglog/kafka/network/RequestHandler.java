package proglog.kafka.network;

import org.apache.kafka.common.protocol.ApiMessage;
import proglog.kafka.protocol.Request;

/// Receives the requests of a [Connection], on that connection's thread.
public interface RequestHandler {

    /// Responds to `request` on `connection`. An exception closes the connection.
    void handle(Request request, Connection connection);

    /// Sees each response just before the connection sends it, and may change it or throw.
    default void responding(Request request, ApiMessage response) {}
}
