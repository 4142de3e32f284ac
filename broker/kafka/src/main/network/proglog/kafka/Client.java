package proglog.kafka;

import io.netty.channel.Channel;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import proglog.ConnectionSlots;
import proglog.HostPort;
import proglog.LogThrottle;
import proglog.security.LogText;

/// The other end of a connection, as budgets and the server log name it. Thread-safe.
final class Client {

    private final Channel channel;
    private final LogThrottle log;
    private final String address;
    private volatile String principal = "an unknown client"; // set by identify
    private volatile boolean isKnown; // set once, by responded
    private ConnectionSlots.@Nullable Slot slot; // only for the event loop

    Client(Channel channel, LogThrottle log) {
        this.channel = channel;
        this.log = log;
        SocketAddress peer = channel.remoteAddress();
        this.address =
                peer instanceof InetSocketAddress host
                        ? HostPort.of(host).toString()
                        : String.valueOf(peer);
    }

    void identify(String name) {
        principal = name;
    }

    /// Notes that it has completed a request.
    void responded() {
        isKnown = true;
    }

    String principal() {
        return principal;
    }

    Channel channel() {
        return channel;
    }

    InetSocketAddress peer() {
        return (InetSocketAddress) channel.remoteAddress();
    }

    /// Moves the connection to one of `slots`, or closes it and returns false. For the event loop.
    boolean takeSlot(ConnectionSlots slots) {
        if (slot != null) {
            slot.close();
        }
        Runnable disconnect =
                () -> {
                    var _ = channel.close();
                };
        Optional<ConnectionSlots.Slot> admitted = slots.admit(peer(), disconnect);
        admitted.ifPresentOrElse(
                taken -> {
                    slot = taken;
                    channel.closeFuture().addListener(_ -> taken.close());
                },
                disconnect);
        return admitted.isPresent();
    }

    /// The slot that it has taken last. For the event loop.
    ConnectionSlots.Slot slot() {
        return Objects.requireNonNull(slot);
    }

    /// An empty share of `budget`, which counts for this connection and its principal.
    MemoryPool.Share share(MemoryPool budget) {
        return budget.open(principal, this, isKnown);
    }

    /// Logs what the node does to this client, and why. Lines that differ only in their numbers are
    /// throttled together.
    void report(String action, String reason) {
        String safe = LogText.of(reason);
        log.log(
                principal + action + safe.replaceAll("\\d+", ""),
                () -> "%s of %s at %s: %s".formatted(action, principal, address, safe));
    }

    /// Closes the connection, and logs why.
    void cutOff(String reason) {
        if (channel.isOpen()) {
            report("closing the connection", reason);
            var _ = channel.close();
        }
    }
}
