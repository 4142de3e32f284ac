package proglog.kafka.network;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// Memory that connections share and wait for. Thread-safe.
///
/// A share that was granted is *working*: it ends without more memory. While it waits for its
/// client it is *stalled*. These rules keep one client from delaying another:
///
/// - While half of the budget is free, a share may grow without a grant. So shares that need more
///   hold half at most, and cannot deadlock.
/// - The working shares of a connection get half of what others leave, and those of a principal
///   three quarters. The first share is exempt.
/// - Small, medium and large shares wait in separate lanes. Each lane may use an eighth of the
///   budget, or one share of any size, whatever the other lanes hold. So the total can be exceeded
///   by a quarter and one large share.
/// - A lane serves its oldest and its newest share in turn. So no share starves, and a new client
///   does not wait behind a crowd of clients that will stall. A client that has completed requests
///   counts as newer than one that has not.
/// - While shares wait, stalled ones are revoked until they hold an eighth.
public final class MemoryPool {

    private static final long SMALL_BYTES = 64 << 10;
    private static final long MEDIUM_BYTES = 4 << 20;
    private static final int PRINCIPAL_PARTS = 3; // for each part that stays free

    private final long total;
    // All that follows, and the state of lanes and shares, is guarded by this.
    private final List<Lane> lanes = List.of(new Lane(), new Lane(), new Lane());
    private final Set<Share> revocable = new LinkedHashSet<>();
    private final Tally stalled = new Tally(); // the revocable shares, by principal
    private long used;
    private long working;
    private long revoked; // and not given back yet
    private boolean isShort;

    public MemoryPool(long total) {
        this.total = total;
    }

    /// An empty share, which the caller closes. Its owners are compared by `equals`.
    ///
    /// @param isKnown whether the connection has completed requests
    public Share open(Object principal, Object connection, boolean isKnown) {
        return new Share(principal, connection, isKnown);
    }

    public synchronized long free() {
        return total - used;
    }

    /// Whether a share waits for memory that other connections hold.
    public synchronized boolean isShort() {
        return isShort;
    }

    private static final class Tally {

        private final Map<Object, Long> bytes = new HashMap<>();
        private long sum;

        void add(Object owner, long more) {
            sum += more;
            bytes.compute(owner, (_, _) -> of(owner) + more == 0 ? null : of(owner) + more);
        }

        long of(Object owner) {
            return bytes.getOrDefault(owner, 0L);
        }
    }

    private final class Lane {

        private final SequencedSet<Share> waiting = new LinkedHashSet<>();
        private final Tally principals = new Tally(); // of working shares, as the next
        private final Tally connections = new Tally();
        private boolean servesNewest;

        // Beyond this, stalled shares have to go first.
        private boolean mayOverdraw() {
            return used - working <= total / 2 + total / 8;
        }

        private long room() {
            return mayOverdraw() ? Math.max(free(), total / 8 - principals.sum) : free();
        }

        private boolean isWithin(long held, int parts, Share share) {
            return held == 0 || held + share.missing() <= parts * (room() - share.missing());
        }

        boolean suitsConnection(Share share) {
            return isWithin(connections.of(share.connection), 1, share);
        }

        private boolean suitsPrincipal(Share share) {
            return isWithin(principals.of(share.principal), PRINCIPAL_PARTS, share);
        }

        // A share that does not fit holds up the lane, or smaller ones would starve it.
        private Optional<Share> next() {
            Optional<Share> due =
                    servesNewest
                            ? first(waiting.reversed(), true)
                                    .or(() -> first(waiting.reversed(), false))
                            : first(waiting, false);
            return due.filter(
                    share -> share.missing() <= room() || (principals.sum == 0 && mayOverdraw()));
        }

        private Optional<Share> first(SequencedSet<Share> shares, boolean mustBeKnown) {
            return shares.stream()
                    .filter(share -> share.isKnown || !mustBeKnown)
                    .filter(share -> suitsConnection(share) && suitsPrincipal(share))
                    .findFirst();
        }

        void admit(List<Runnable> due) {
            for (Optional<Share> next = next(); next.isPresent(); next = next()) {
                Share share = next.get();
                servesNewest = !servesNewest;
                share.grant(share.wanted);
                due.add(() -> share.granted.complete(null));
            }
        }
    }

    private Lane lane(long bytes) {
        return lanes.get(bytes <= SMALL_BYTES ? 0 : bytes <= MEDIUM_BYTES ? 1 : 2);
    }

    // What follows from `change` runs outside of the lock.
    private void update(Runnable change) {
        List<Runnable> due = new ArrayList<>();
        synchronized (this) {
            change.run();
            isShort = used > total;
            for (Lane lane : lanes) {
                if (!lane.waiting.isEmpty()) {
                    lane.admit(due);
                    isShort |= lane.waiting.stream().anyMatch(lane::suitsConnection);
                }
            }
            while (isShort && stalled.sum > total / 8 && revoked <= total / 8) {
                Share largest = largestStalled();
                due.add(largest.revoke);
                largest.move(largest.bytes, State.REVOKED);
            }
        }
        due.forEach(Runnable::run);
    }

    private Share largestStalled() {
        return revocable.stream()
                .max(
                        Comparator.comparingLong((Share share) -> stalled.of(share.principal))
                                .thenComparingLong(share -> share.bytes))
                .orElseThrow();
    }

    private enum State {
        MOVING,
        STALLED,
        REVOKED
    }

    /// A part of the budget.
    public final class Share implements AutoCloseable {

        private final Object principal;
        private final Object connection;
        private final boolean isKnown;
        private final CompletableFuture<@Nullable Void> granted = new CompletableFuture<>();
        private long bytes;
        private long wanted;
        private @Nullable Lane lane; // from its grant on
        private State state = State.MOVING;
        private Runnable revoke = () -> {};

        private Share(Object principal, Object connection, boolean isKnown) {
            this.isKnown = isKnown;
            this.principal = principal;
            this.connection = connection;
        }

        private long missing() {
            return wanted - bytes;
        }

        private void count(long amount) {
            if (amount == 0) {
                return;
            }
            used += amount;
            if (state == State.STALLED) {
                stalled.add(principal, amount);
            } else if (state == State.REVOKED) {
                revoked += amount;
            } else if (lane != null) {
                working += amount;
                lane.principals.add(principal, amount);
                lane.connections.add(connection, amount);
            }
        }

        private void move(long size, State next) {
            count(-bytes);
            bytes = size;
            state = next;
            count(bytes);
            if (state == State.STALLED && bytes > 0) {
                revocable.add(this);
            } else {
                revocable.remove(this);
            }
        }

        private void grant(long size) {
            lane(wanted).waiting.remove(this);
            move(0, State.MOVING);
            lane = lane(size);
            move(size, State.MOVING);
        }

        /// Grows to `size` without a grant, if half of the budget stays free.
        public boolean tryGrow(long size) {
            synchronized (MemoryPool.this) {
                boolean isFree = used + size - bytes <= total / 2;
                if (isFree) {
                    move(size, state);
                }
                return isFree;
            }
        }

        /// Asks, once, for all that it will need. Completes when it has `size` bytes.
        CompletableFuture<?> ask(long size) {
            update(() -> {
                wanted = size;
                if (size <= bytes) {
                    grant(bytes);
                    granted.complete(null); // nothing depends on it yet
                } else {
                    lane(size).waiting.add(this);
                }
            });
            return granted;
        }

        /// Takes `size` bytes at once, for memory that is in use already.
        void force(long size) {
            update(() -> grant(size));
        }

        /// Notes that it waits for its client. `giveBack` runs on any thread if the share is
        /// revoked. It must not block, and must lead to [#close] or [#resume].
        void stall(Runnable giveBack) {
            update(() -> {
                if (state == State.MOVING) {
                    revoke = giveBack;
                    move(bytes, State.STALLED);
                }
            });
        }

        /// Undoes [#stall].
        void resume() {
            update(() -> move(bytes, State.MOVING));
        }

        /// Gives back all but `kept` bytes.
        public void shrink(long kept) {
            update(() -> {
                lane(wanted).waiting.remove(this);
                move(Math.min(bytes, kept), state);
            });
        }

        @Override
        public void close() {
            shrink(0);
        }
    }
}
