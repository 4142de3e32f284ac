package proglog.consensus;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import proglog.background.BackgroundFailures;

/// One end of the socket that the [PeerLink]s of all groups share. Thread-safe; only one thread
/// reads.
final class SharedLink {

    private final TlsSocket socket;
    private final Map<String, Attached> attached = new ConcurrentHashMap<>(); // by group

    private record Attached(
            Function<PeerLink, PeerLink.Receiver> origin,
            PeerLink link,
            PeerLink.Receiver receiver) {}

    SharedLink(TlsSocket socket) {
        this.socket = socket;
    }

    /// Gives `group` a link, with a receiver of `receivers`, unless the group already has such a
    /// link.
    @SuppressWarnings("ReferenceEquality") // a group that is opened again has other receivers
    void attach(String group, Function<PeerLink, PeerLink.Receiver> receivers) {
        Attached before = attached.get(group);
        if (before != null && before.origin() != receivers) {
            before.link().close();
        }
        attachIfAbsent(group, receivers);
    }

    /// Gives `group` a link, unless the group has one. Of two threads that ask at once, one wins.
    void attachIfAbsent(String group, Function<PeerLink, PeerLink.Receiver> receivers) {
        attached.computeIfAbsent(
                group,
                _ -> {
                    PeerLink link = new PeerLink(socket, closed -> leave(group, closed));
                    return new Attached(receivers, link, receivers.apply(link));
                });
    }

    boolean has(String group) {
        return attached.containsKey(group);
    }

    /// Ends the link of `group`, if it has one.
    void detach(String group) {
        Attached found = attached.get(group);
        if (found != null) {
            found.link().close();
        }
    }

    // A group may reuse its buffers once its link is closed, so none of them may remain queued.
    private void leave(String group, PeerLink link) {
        Attached found = attached.get(group);
        if (found != null && !found.link().equals(link)) {
            return; // it has left before
        }
        if (group.equals(Groups.NONE)) {
            close();
        } else if (found != null && attached.remove(group, found)) {
            socket.release(link);
            found.receiver().closed(new IOException("the group has left the link"));
        }
    }

    /// Reads on this thread until the socket is closed. A frame goes to the link of its group, or
    /// else to the link of the cluster's own group. `arrived` gets the name of the group first.
    void read(Consumer<String> arrived) {
        LinkFrames frames = new LinkFrames(socket::read);
        Exception reason = new IOException("the link's thread has failed");
        try {
            while (true) {
                PeerLink.Frame frame = frames.next();
                arrived.accept(frame.group());
                Attached own = attached.get(frame.group());
                Attached taker = own != null ? own : attached.get(Groups.NONE);
                if (taker != null) {
                    taker.receiver().received(frame);
                }
            }
        } catch (IOException failure) {
            reason = failure;
        } catch (RuntimeException failure) {
            BackgroundFailures.report(Thread.currentThread().getName(), failure);
            reason = failure;
        } finally {
            close();
            for (String group : List.copyOf(attached.keySet())) {
                Attached left = attached.remove(group);
                if (left != null) {
                    left.receiver().closed(reason);
                }
            }
        }
    }

    boolean isOpen() {
        return socket.isOpen();
    }

    void close() {
        socket.abort();
    }
}
