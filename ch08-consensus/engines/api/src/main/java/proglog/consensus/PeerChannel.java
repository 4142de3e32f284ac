package proglog.consensus;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.MethodDescriptor;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/// The channel to one other node, for the calls of a [PeerNetwork]. It connects on use, and
/// reconnects on the next use after a failure. The channels of all groups share one connection.
/// Thread-safe.
public final class PeerChannel extends Channel {

    private final PeerConnection connection;
    private final String group;
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

    PeerChannel(PeerConnection connection, String group) {
        this.connection = connection;
        this.group = group;
    }

    /// Calls `listener` each time the channel has connected. The listener must not block.
    public void onConnected(Runnable listener) {
        listeners.add(listener);
        connection.listeners().add(listener);
    }

    /// Returns whether the channel is connected. If not, it tries to connect.
    public boolean connect() {
        return connection.connect();
    }

    /// Waits until the channel is connected, at most for `timeout` or until an attempt has failed.
    /// Returns whether it is connected. After an earlier failure it waits only briefly, because a
    /// candidate holds a lock of JRaft here.
    public boolean awaitConnected(Duration timeout) {
        return connection.awaitConnected(timeout);
    }

    /// Opens a [PeerLink] without waiting, if the node has offered links in a response and none is
    /// open. Once the link is open, `receivers` gets it. After a failed attempt, calls do nothing
    /// for a while.
    public void openLink(Function<PeerLink, PeerLink.Receiver> receivers) {
        connection.openLink(group, receivers);
    }

    /// Counts the bytes of entries in flight to that node. All groups share the counter, because
    /// one group's entries queue behind those of other groups.
    public AtomicLong entryBytes() {
        return connection.entryBytes();
    }

    boolean offersLinks() {
        return connection.offersLinks();
    }

    /// Whether the channel is connected.
    public boolean isConnected() {
        return connection.isConnected();
    }

    /// The time since a call of any group last got a response from that node.
    public Duration silence() {
        return connection.silence();
    }

    /// Notes how long the node took for a request that needs no work, such as a heartbeat.
    public void noteResponse(long tookNanos) {
        connection.responseTimes().add(tookNanos, System.nanoTime());
    }

    /// How long a call of any group should wait at least, because the node has lately been slow.
    public Duration patience() {
        return Duration.ofNanos(connection.responseTimes().patienceNanos(System.nanoTime()));
    }

    /// Makes new calls on a new connection, because the current connection is unresponsive. Open
    /// calls stay until their callers end them. A group cannot give up a connection that serves
    /// other groups.
    public void abandon() {
        if (group.equals(Groups.NONE) || connection.isSilent()) {
            connection.abandon();
        }
    }

    @Override
    public <Q, A> ClientCall<Q, A> newCall(MethodDescriptor<Q, A> method, CallOptions options) {
        return connection.newCall(Groups.inGroup(method, group), options);
    }

    @Override
    public String authority() {
        return connection.authority();
    }

    void close() {
        connection.listeners().removeAll(listeners);
    }
}
