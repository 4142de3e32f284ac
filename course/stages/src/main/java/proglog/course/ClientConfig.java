package proglog.course;

import io.grpc.ManagedChannel;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;

/// What a [Client] is given. Immutable.
///
/// @param seeds the addresses of one or more servers, as `host:port`
/// @param connect opens a new channel to an address; the client shuts it down
/// @param timeout the longest wait for the answer to one call
/// @param patience how long one append may go on trying
public record ClientConfig(
        List<String> seeds,
        Function<String, ManagedChannel> connect,
        Duration timeout,
        Duration patience) {

    public ClientConfig {
        seeds = List.copyOf(seeds);
    }
}
