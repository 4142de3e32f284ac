package proglog.http;

import java.time.Duration;

/// Limits for size, number and duration of requests. They protect a server against its clients.
///
/// @param headerBytes the largest request line, and the largest size of all headers together;
///   beyond it, the response is 414 or 431
/// @param bodyBytes the largest body; beyond it, the response is 413
/// @param connections the most open connections; a further one replaces an idle one, or gets a 503
/// @param idle how long a connection may wait for the next request before it is closed
/// @param request the longest time from the first byte of a request to its last; then the response
///   is 408
/// @param write the longest time to send a response before the connection is closed
/// @param stop how long a stopping server waits for the requests in flight
public record HttpLimits(
        int headerBytes,
        int bodyBytes,
        int connections,
        Duration idle,
        Duration request,
        Duration write,
        Duration stop) {

    /// Rejects limits that are not positive.
    public HttpLimits {
        if (Math.min(Math.min(headerBytes, bodyBytes), connections) <= 0) {
            throw new IllegalArgumentException("a limit must be positive");
        }
        for (Duration duration : new Duration[] {idle, request, write, stop}) {
            if (!duration.isPositive()) {
                throw new IllegalArgumentException("a limit must be positive");
            }
        }
    }

    /// The default limits. A record of 16 MiB fits into a body, in base64.
    public static HttpLimits standard() {
        return new HttpLimits(
                8 * 1024,
                32 * 1024 * 1024,
                10_000,
                Duration.ofSeconds(60),
                Duration.ofSeconds(30),
                Duration.ofSeconds(30),
                Duration.ofSeconds(8));
    }

    /// The same limits with another `bodyBytes`.
    public HttpLimits withBodyBytes(int bytes) {
        return new HttpLimits(headerBytes, bytes, connections, idle, request, write, stop);
    }

    /// The same limits with another `connections`.
    public HttpLimits withConnections(int count) {
        return new HttpLimits(headerBytes, bodyBytes, count, idle, request, write, stop);
    }

    /// The same limits with another `idle`.
    public HttpLimits withIdle(Duration duration) {
        return new HttpLimits(headerBytes, bodyBytes, connections, duration, request, write, stop);
    }

    /// The same limits with another `request`.
    public HttpLimits withRequest(Duration duration) {
        return new HttpLimits(headerBytes, bodyBytes, connections, idle, duration, write, stop);
    }

    /// The same limits with another `write`.
    public HttpLimits withWrite(Duration duration) {
        return new HttpLimits(headerBytes, bodyBytes, connections, idle, request, duration, stop);
    }

    /// The same limits with another `stop`.
    public HttpLimits withStop(Duration duration) {
        return new HttpLimits(headerBytes, bodyBytes, connections, idle, request, write, duration);
    }
}
