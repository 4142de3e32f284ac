package proglog.http;

import java.io.IOException;
import proglog.Bytes;

/// A body that is produced while it is sent, such as a stream of events.
///
/// It runs once, on the thread of the request. When the server stops, it interrupts the thread, and
/// the body ends normally.
@FunctionalInterface
public interface BodyStream {

    /// Sends the body to `sink`, piece by piece. The body ends when this method returns or is
    /// interrupted. After any other exception the connection is closed, so that the client notices
    /// that the body is incomplete.
    void writeTo(Sink sink) throws IOException, InterruptedException;

    /// Sends the pieces of a body.
    interface Sink {

        /// Sends `piece`, and returns when it was written to the socket.
        ///
        /// Fails if the client does not read it within [HttpLimits#write], or has disconnected. A
        /// disconnected client is only noticed by sending something.
        void send(Bytes piece) throws IOException, InterruptedException;
    }
}
