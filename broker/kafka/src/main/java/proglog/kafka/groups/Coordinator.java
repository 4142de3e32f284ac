package proglog.kafka.groups;

import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.background.BackgroundThread;
import proglog.consensus.Leadership;
import proglog.grpc.Parts;
import proglog.topics.Topics;
import proglog.topics.Transactions;
import proglog.topics.catalogue.BrokerSettings;
import proglog.topics.groups.GroupStore;
import proglog.topics.v1.Generation;
import proglog.topics.v1.Group;
import proglog.topics.v1.LiveGroup;

/// Coordinates all consumer groups while this node leads the partition that stores them.
/// Thread-safe.
///
/// A term starts by loading the stored groups, and ends by redirecting their members. One lock
/// guards all groups. Changes are proposed under that lock, so they are stored in the order in
/// which they were validated. Raft's applying thread must not take the lock, because a proposal may
/// wait for that thread.
///
/// Only active groups have a [ConsumerGroup] or an [EpochGroup], and a [Migration] turns one into
/// the other. An idle group costs its stored bytes but no CPU time. [GroupSweep] expires it, or
/// [GroupEviction] evicts it.
public final class Coordinator implements AutoCloseable {

    private static final Logger logger = LoggerFactory.getLogger(Coordinator.class);
    private static final Duration TICK = Duration.ofMillis(100);
    private static final long START_NANOS = System.nanoTime();
    private static final Duration SWEEP = Duration.ofMinutes(1);
    private static final Duration EVICTION = Duration.ofSeconds(1);

    private final GroupSource source;
    private final BrokerSettings settings;
    private final GroupRoom room = new GroupRoom();
    private final Parts threads = new Parts();
    private Optional<Term> term = Optional.empty(); // guarded by this
    private OptionalLong resignedNanos = OptionalLong.empty(); // guarded by this
    private Optional<EpochGroups> kept = Optional.empty(); // by resign; guarded by this

    /// Creates a coordinator without threads, whose caller runs [#tick], [#sweep()] and [#evict].
    Coordinator(GroupSource source) {
        this(source, BrokerSettings.NONE);
    }

    private Coordinator(GroupSource source, BrokerSettings settings) {
        this.source = source;
        this.settings = settings;
    }

    public static Coordinator start(Topics topics) {
        Coordinator started =
                new Coordinator(GroupSource.of(topics), topics.configs().brokerSettings());
        started.threads.add(
                BackgroundThread.repeat("kafka-groups", TICK, started::tick),
                BackgroundThread::close);
        started.threads.add(
                BackgroundThread.repeat("kafka-sweep", SWEEP, started::sweep),
                BackgroundThread::close);
        started.threads.add(
                BackgroundThread.repeat("kafka-eviction", EVICTION, started::evict),
                BackgroundThread::close);
        return started;
    }

    Optional<Transactions> transactions() {
        return source.transactions();
    }

    /// The groups during one Raft term. Use it only inside [#with].
    public final class Term {

        private final GroupStore store;
        private final long number;
        private final Map<String, ConsumerGroup> groups = new HashMap<>(); // those in use
        private final Map<String, CompletableFuture<?>> changing =
                new HashMap<>(); // each group's latest change
        private final Map<String, CompletableFuture<?>> deleting = new HashMap<>();
        private final EpochGroups epochGroups;
        private final KnownTopics known = new KnownTopics();
        private long now = millis();

        private Term(GroupStore store, long number, Optional<EpochGroups> kept) {
            this.store = store;
            this.number = number;
            epochGroups =
                    kept.filter(one -> one.areOf(store, number))
                            .orElseGet(() -> new EpochGroups(store, number, now, room));
            store.groups()
                    .forEach((name, group) -> {
                        if (group.getGeneration().getMembersCount() > 0
                                && !epochGroups.inUse().containsKey(name)) {
                            groups.put(name, load(group.getGeneration()));
                        }
                    });
        }

        private ConsumerGroup load(Generation stored) {
            int delay = settings.number("group.initial.rebalance.delay.ms");
            return new ConsumerGroup(stored, known::epochs, delay, now);
        }

        long now() {
            return now;
        }

        public GroupStore store() {
            return store;
        }

        GroupRoom room() {
            return room;
        }

        EpochGroups epochGroups() {
            return epochGroups;
        }

        /// The classic groups that are in use. The [#store] has the others.
        Map<String, ConsumerGroup> inUse() {
            return Collections.unmodifiableMap(groups);
        }

        /// The group `name` as it is stored; an empty one if there is none.
        public Group stored(String name) {
            Group none = Group.getDefaultInstance();
            return isStored(name) ? store.groups().getOrDefault(name, none) : none;
        }

        // The store has a group until its deletion commits. Loading or changing the group in that
        // time would bring it back.
        private boolean isStored(String name) {
            CompletableFuture<?> deletion = deleting.get(name);
            return (deletion == null || deletion.isDone()) && store.groups().containsKey(name);
        }

        /// The group `name`, if there is one that uses the classic protocol.
        Optional<ConsumerGroup> find(String name) {
            return groups.containsKey(name) || (isStored(name) && findEpochGroup(name).isEmpty())
                    ? Optional.of(open(name))
                    : Optional.empty();
        }

        /// Returns the classic group `name`, or throws `missing` if there is none.
        ConsumerGroup find(String name, Errors missing) {
            return find(name).orElseThrow(missing::exception);
        }

        /// Returns the classic group `name`, and creates it if there is none.
        ConsumerGroup open(String name) {
            findEpochGroup(name)
                    .ifPresent(other -> {
                        if (!other.isUnused()) {
                            throw Errors.COORDINATOR_LOAD_IN_PROGRESS.exception();
                        }
                        epochGroups.forget(name);
                    });
            return groups.computeIfAbsent(name, _ -> load(stored(name).getGeneration()));
        }

        /// The group `name`, if there is one that uses the consumer protocol of KIP-848.
        Optional<EpochGroup> findEpochGroup(String name) {
            return groups.containsKey(name)
                    ? Optional.empty()
                    : epochGroups.find(name, isStored(name), now);
        }

        /// Returns such a group, and creates it if there is none. No classic group may have
        /// members.
        EpochGroup openEpochGroup(String name) {
            return findEpochGroup(name)
                    .orElseGet(() -> {
                        if (hasMembers(name)) {
                            throw Errors.COORDINATOR_LOAD_IN_PROGRESS.exception();
                        }
                        groups.remove(name);
                        return epochGroups.create(name, now);
                    });
        }

        /// Puts `upgraded` in the place of the classic group `name`, whose waiting members rejoin.
        void upgrade(String name, EpochGroup upgraded) {
            open(name).seats().forEach(seat -> seat.refuse(Errors.REBALANCE_IN_PROGRESS));
            groups.remove(name);
            var _ = epochGroups.add(name, upgraded);
        }

        // The group needs a rebalance to get a leader. The store keeps the member epochs until that
        // has ended, so a new coordinator would begin it again.
        private void downgrade(String name, EpochGroup group) {
            new Migration(topics())
                    .downgraded(group)
                    .ifPresent(generation -> {
                        epochGroups.forget(name);
                        Generation last = generation.putAllLogEpochs(known.epochs()).build();
                        groups.put(name, load(last));
                        open(name).rebalance(now);
                    });
        }

        /// Whether there is a group `name` with members, in either protocol.
        boolean hasMembers(String name) {
            return findEpochGroup(name).filter(group -> !group.members().isEmpty()).isPresent()
                    || find(name)
                            .filter(group -> group.state() != ConsumerGroup.State.EMPTY)
                            .isPresent();
        }

        /// Rejects the request unless the members of the group `name` may use `bytes` more.
        void requireRoom(String name, long bytes, boolean isOfAMember) {
            room.requireForMembers(this, name, bytes, isOfAMember);
        }

        /// The current epoch of the partition `id`.
        int logEpoch(long id) {
            return known.epochs().getOrDefault(id, 0);
        }

        /// The topics, as far as this node knows.
        TopicLayout topics() {
            return known.topics();
        }

        /// Gives `group` the settings of the group `name`.
        void configure(String name, EpochGroup group) {
            group.configure(known.settings(name), settings);
        }

        /// Stores `change` after all earlier ones.
        CompletableFuture<?> change(Group.Builder change) {
            CompletableFuture<?> done =
                    store.change(number, GroupExpiry.dated(change, store.clock().millis()));
            changing.put(change.getName(), done);
            if (change.getIsDeleted()) {
                groups.remove(change.getName());
                epochGroups.forget(change.getName());
                deleting.put(change.getName(), done);
            }
            return done;
        }

        private void tick() {
            changing.values().removeIf(CompletableFuture::isDone);
            deleting.values().removeIf(CompletableFuture::isDone);
            epochGroups.inUse().forEach(this::configure);
            epochGroups.tick(now);
            epochGroups.classic().forEach(this::downgrade);
            groups.forEach((name, group) -> {
                group.tick(now);
                var _ = save(name, group);
            });
            groups.entrySet()
                    .removeIf(one ->
                            one.getValue().isUnused() && !changing.containsKey(one.getKey()));
            room.retain(name -> groups.containsKey(name) || epochGroups.inUse().containsKey(name));
        }

        /// Whether no change of the group `name` is under way.
        boolean isSettled(String name) {
            CompletableFuture<?> latest = changing.get(name);
            return latest == null || latest.isDone();
        }

        /// Stores `change`, but a group that has changed since it was `seen` waits for the next
        /// sweep.
        Stream<CompletableFuture<?>> expire(Group seen, Group.Builder change) {
            String name = seen.getName();
            if (change.getForgottenCount() > 0 && isStored(name)) {
                return Stream.of(change(change.clearGeneration().clearCommits()));
            }
            boolean isIdle =
                    isSettled(name)
                            && findEpochGroup(name)
                                    .map(EpochGroup::isUnused)
                                    .or(() -> find(name).map(ConsumerGroup::isUnused))
                                    .orElse(false)
                            && stored(name).equals(seen);
            return isIdle ? Stream.of(change(change)) : Stream.empty();
        }

        /// Stores the group's generation if it has changed. Completes with whether that succeeded.
        CompletableFuture<Boolean> save(String name, ConsumerGroup group) {
            Generation generation = group.takeUnstored().orElse(null);
            if (generation == null) {
                return CompletableFuture.completedFuture(true);
            }
            var held = generation.toBuilder().setHolder(room.holder(store, name).key());
            return change(Group.newBuilder().setName(name).setGeneration(held))
                    .handleAsync(
                            (_, failure) -> saved(group, generation, failure == null),
                            Thread::startVirtualThread);
        }
    }

    private synchronized boolean saved(
            ConsumerGroup group, Generation generation, boolean isStored) {
        group.stored(generation.getNumber(), isStored, millis());
        return isStored;
    }

    private static long millis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - START_NANOS);
    }

    /// Runs `work`, which must not block. Throws unless this node is the coordinator.
    public synchronized <T> T with(Function<Term, T> work) {
        return work.apply(current().orElseThrow(Errors.NOT_COORDINATOR::exception));
    }

    private Optional<Term> current() {
        Optional<GroupStore> store = source.led().get();
        Optional<Long> led =
                store.map(one -> one.consensus().leadership())
                        .filter(Leadership::isSelf)
                        .map(Leadership::term);
        if (term.isPresent()
                && !(store.equals(Optional.of(term.get().store))
                        && led.equals(Optional.of(term.get().number)))) {
            resign();
        }
        if (term.isEmpty() && led.isPresent()) {
            term = Optional.of(new Term(store.orElseThrow(), led.get(), kept));
            store.orElseThrow().coordinatedBy(this::live);
            store.orElseThrow().deletesBy(new GroupDeletions(this)::serve);
            logger.info("this node coordinates the consumer groups");
        }
        kept = Optional.empty();
        term.ifPresent(one -> {
            one.now = millis();
            one.known.lookAt(source.catalogue().get(), one.groups, one.now);
        });
        return term;
    }

    /// Discards the state that is not stored, for example after a change with an unknown outcome.
    /// [EpochGroups] last as long as the Raft term, because their changes may still be stored.
    synchronized void resign() {
        kept = term.map(Term::epochGroups).or(() -> kept);
        term.ifPresent(ended -> ended.groups.values().forEach(ConsumerGroup::resign));
        resignedNanos = term.isPresent() ? OptionalLong.of(System.nanoTime()) : resignedNanos;
        term = Optional.empty();
    }

    /// The `System.nanoTime` at which this node has last ceased to coordinate, if it ever has.
    public synchronized OptionalLong resignedNanos() {
        var _ = current();
        return resignedNanos;
    }

    private synchronized Map<String, LiveGroup> live() {
        return current().map(GroupSummaries::live).orElse(Map.of());
    }

    synchronized void tick() {
        current().ifPresent(Term::tick);
    }

    void sweep() {
        new GroupSweep(this, source).run();
    }

    /// Evicts only for a request that has asked for room, so a cluster at rest loses nothing.
    void evict() {
        if (room.takeDemand()) {
            new GroupEviction(this, source).run();
        }
    }

    @Override
    public void close() {
        threads.close();
        resign();
    }
}
