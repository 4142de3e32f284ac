package proglog.kafka.network;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelPromise;
import io.netty.channel.DefaultChannelPromise;
import io.netty.util.concurrent.ImmediateEventExecutor;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;
import proglog.HostPort;
import proglog.limits.ConnectionSlots;
import proglog.limits.LogThrottle;
import proglog.text.VisibleText;

/// The other end of a connection, as budgets and the server log name it. Thread-safe.
public final class Client {

    private final Channel channel;
    private final LogThrottle log;
    private final String address;
    private final long connectedNanos = System.nanoTime();
    private volatile String principal = "an unknown client"; // set by identify
    private volatile boolean isKnown; // set once, by responded
    private ConnectionSlots.@Nullable Slot slot; // only for the event loop

    public Client(Channel channel, LogThrottle log) {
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

    public long connectedNanos() {
        return connectedNanos;
    }

    String principal() {
        return principal;
    }

    public Channel channel() {
        return channel;
    }

    public InetSocketAddress peer() {
        return (InetSocketAddress) channel.remoteAddress();
    }

    /// Moves the connection to one of `slots`, or closes it and returns false. For the event loop.
    public boolean takeSlot(ConnectionSlots slots) {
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
    public ConnectionSlots.Slot slot() {
        return Objects.requireNonNull(slot);
    }

    /// Keeps a slow log-in from being evicted before idle ones. For the event loop.
    void progressed(String slotUser) {
        if (slot != null) {
            slot.use(slotUser);
        }
    }

    /// An empty share of `budget`, which counts for this connection and its principal.
    public MemoryPool.Share share(MemoryPool budget) {
        return budget.open(principal, this, isKnown);
    }

    /// Logs what the node does to this client, and why. Lines that differ only in their numbers are
    /// throttled together.
    void report(String action, String reason) {
        String safe = VisibleText.brief(reason);
        log.log(
                principal + action + safe.replaceAll("\\d+", ""),
                () -> "%s of %s at %s: %s".formatted(action, principal, address, safe));
    }

    /// Sends `bytes`, and then runs `then`, also after a failure. It runs on the event loop, unless
    /// that has ended: the listeners of a channel's own promise would then be lost.
    void write(ByteBuf bytes, Runnable then) {
        ChannelPromise sent = new DefaultChannelPromise(channel, ImmediateEventExecutor.INSTANCE);
        var _ = channel.writeAndFlush(bytes, sent.addListener(_ -> then.run()));
    }

    /// Runs `task` on the event loop, unless the port is closed.
    void execute(Runnable task) {
        try {
            channel.eventLoop().execute(task);
        } catch (RejectedExecutionException _) {
            // the channel is closed too
        }
    }

    /// Closes the connection, and logs why.
    void cutOff(String reason) {
        if (channel.isOpen()) {
            report("closing the connection", reason);
            var _ = channel.close();
        }
    }
}
