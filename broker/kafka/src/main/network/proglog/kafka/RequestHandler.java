package proglog.kafka;

import org.apache.kafka.common.protocol.ApiMessage;

/// Receives the requests of a [Connection], on that connection's thread.
interface RequestHandler {

    /// Responds to `request` on `connection`. An exception closes the connection.
    void handle(Request request, Connection connection);

    /// Is told of each response just before the connection sends it.
    default void responding(Request request, ApiMessage response) {}
}
