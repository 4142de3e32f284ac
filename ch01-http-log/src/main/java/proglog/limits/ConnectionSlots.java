package proglog.limits;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import proglog.HostPort;

/// Limits the connections of a port, so that idle ones cannot lock new clients out. Thread-safe.
///
/// At a limit, a new connection replaces an idle one: the least recently used connection of the
/// principal that has the most. Connections without a request count as one principal. A principal
/// keeps its last 16 connections.
public final class ConnectionSlots {

    private static final String UNKNOWN = "a client without a request";
    private static final int KEPT = 16;

    private final int total;
    private final int perAddress;
    private final Duration idle;
    private final LogThrottle log;
    private final Set<Slot> all = new HashSet<>(); // guarded by this
    private final Map<InetAddress, Set<Slot>> byAddress = new HashMap<>(); // guarded by this

    /// @param idle how long a connection must have been unused before it may be replaced
    public ConnectionSlots(int total, int perAddress, Duration idle, LogThrottle log) {
        this.total = total;
        this.perAddress = perAddress;
        this.idle = idle;
        this.log = log;
    }

    /// A slot for a new connection, or empty if the caller must reject it.
    ///
    /// @param disconnect closes the connection if it is replaced; it must not block
    public Optional<Slot> admit(InetSocketAddress peer, Runnable disconnect) {
        Slot slot = new Slot(peer, disconnect);
        Optional<Slot> replaced = Optional.empty();
        boolean isFull;
        synchronized (this) {
            Set<Slot> ofAddress = byAddress.getOrDefault(peer.getAddress(), Set.of());
            isFull = ofAddress.size() >= perAddress || all.size() >= total;
            if (isFull) {
                replaced = idlest(ofAddress.size() >= perAddress ? ofAddress : all);
                replaced.ifPresent(Slot::close);
            }
            if (!isFull || replaced.isPresent()) {
                all.add(slot);
                byAddress.computeIfAbsent(peer.getAddress(), _ -> new HashSet<>()).add(slot);
            }
        }
        if (isFull && replaced.isEmpty()) {
            report("rejecting a connection", slot);
            return Optional.empty();
        }
        replaced.ifPresent(old -> {
            report("closing the longest-idle connection", old);
            old.disconnect.run();
        });
        return Optional.of(slot);
    }

    // The values are copied, because other threads change them during the comparison.
    private Optional<Slot> idlest(Collection<Slot> slots) {
        record Use(Slot slot, String principal, long idleNanos) {}
        long now = System.nanoTime();
        List<Use> uses =
                slots.stream()
                        .map(slot -> new Use(slot, slot.principal, Math.max(0, now - slot.usedAt)))
                        .toList();
        Map<String, Integer> counts = new HashMap<>();
        uses.forEach(use -> counts.merge(use.principal(), 1, Integer::sum));
        return uses.stream()
                .filter(use -> use.idleNanos() >= idle.toNanos())
                .filter(use -> counts.getOrDefault(use.principal(), 0) > KEPT)
                .max(
                        Comparator.comparingInt(
                                        (Use use) -> counts.getOrDefault(use.principal(), 0))
                                .thenComparingLong(Use::idleNanos))
                .map(Use::slot);
    }

    private void report(String action, Slot slot) {
        log.log(
                action + slot.principal,
                () ->
                        ("%s of %s at %s: the port accepts %s connections, and %s from"
                                        + " one address; close unused clients, or share them")
                                .formatted(
                                        action,
                                        slot.principal,
                                        HostPort.of(slot.peer),
                                        total,
                                        perAddress));
    }

    /// The fraction of the slots that is taken, in all or by one address, whichever is more.
    public synchronized double usage() {
        int most = byAddress.values().stream().mapToInt(Set::size).max().orElse(0);
        return Math.max((double) all.size() / total, (double) most / perAddress);
    }

    /// How many slots are taken.
    public synchronized int taken() {
        return all.size();
    }

    /// The place of one connection, which closes it when it ends. Thread-safe.
    public final class Slot implements AutoCloseable {

        private final InetSocketAddress peer;
        private final Runnable disconnect;
        private volatile String principal = UNKNOWN;
        private volatile long usedAt = System.nanoTime();

        private Slot(InetSocketAddress peer, Runnable disconnect) {
            this.peer = peer;
            this.disconnect = disconnect;
        }

        /// Notes a request or a response of the principal `name`, which must be safe to log.
        public void use(String name) {
            principal = name;
            usedAt = System.nanoTime();
        }

        @Override
        public void close() {
            synchronized (ConnectionSlots.this) {
                all.remove(this);
                byAddress.computeIfPresent(
                        peer.getAddress(),
                        (_, slots) -> slots.remove(this) && slots.isEmpty() ? null : slots);
            }
        }
    }
}
