package proglog.kafka;

import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.BackgroundThread;
import proglog.Deadline;
import proglog.VisibleText;
import proglog.consensus.Leadership;
import proglog.grpc.Parts;
import proglog.named.GroupStore;
import proglog.named.History;
import proglog.named.Topics;
import proglog.named.v1.CatalogueState;
import proglog.named.v1.Generation;
import proglog.named.v1.Group;
import proglog.named.v1.LiveGroup;
import proglog.named.v1.LogState;

/// Coordinates all consumer groups while this node leads the partition that stores them.
/// Thread-safe.
///
/// A term starts by loading the stored groups, and ends by redirecting their members. One lock
/// guards all groups. Changes are proposed under that lock, so they are stored in the order in
/// which they were validated. Raft's applying thread must not take the lock, because a proposal may
/// wait for that thread.
///
/// Only active groups have a [ConsumerGroup]. An idle group costs its stored bytes but no CPU time,
/// until [GroupExpiry] deletes it.
final class Coordinator implements AutoCloseable {

    private static final Logger logger = LoggerFactory.getLogger(Coordinator.class);
    private static final Duration TICK = Duration.ofMillis(100);
    private static final long START_NANOS = System.nanoTime();
    private static final Duration SWEEP = Duration.ofMinutes(1);
    private static final int SWEPT_AT_ONCE = 100;

    private final GroupSource source;
    private final GroupRoom room = new GroupRoom();
    private final Parts threads = new Parts();
    private Optional<Term> term = Optional.empty(); // guarded by this

    /// Creates a coordinator without threads, whose caller runs [#tick] and [#sweep()].
    Coordinator(GroupSource source) {
        this.source = source;
    }

    static Coordinator start(Topics topics) {
        Coordinator started = new Coordinator(GroupSource.of(topics));
        started.threads.add(
                BackgroundThread.repeat("kafka-groups", TICK, started::tick),
                BackgroundThread::close);
        started.threads.add(
                BackgroundThread.repeat("kafka-sweep", SWEEP, started::sweep),
                BackgroundThread::close);
        return started;
    }

    /// The groups during one Raft term. Use it only inside [#with].
    final class Term {

        private final GroupStore store;
        private final long number;
        private final Map<String, ConsumerGroup> groups = new HashMap<>(); // those in use
        private final Map<String, CompletableFuture<?>> changing =
                new HashMap<>(); // each group's latest change
        private final Map<String, CompletableFuture<?>> deleting = new HashMap<>();
        private Optional<CatalogueState> catalogue = Optional.empty(); // the last one seen
        private Map<Long, Integer> epochs = Map.of(); // of the partitions that were ever recovered
        private long now = millis();

        private Term(GroupStore store, long number) {
            this.store = store;
            this.number = number;
            store.groups()
                    .forEach((name, group) -> {
                        if (group.getGeneration().getMembersCount() > 0) {
                            groups.put(name, load(group));
                        }
                    });
        }

        private ConsumerGroup load(Group stored) {
            return new ConsumerGroup(stored.getGeneration(), () -> epochs, now);
        }

        long now() {
            return now;
        }

        GroupStore store() {
            return store;
        }

        GroupRoom room() {
            return room;
        }

        /// The groups that are in use. The [#store] has the others.
        Map<String, ConsumerGroup> inUse() {
            return Collections.unmodifiableMap(groups);
        }

        /// The group `name` as it is stored; an empty one if there is none.
        Group stored(String name) {
            Group none = Group.getDefaultInstance();
            return isStored(name) ? store.groups().getOrDefault(name, none) : none;
        }

        // The store has a group until its deletion commits. Loading or changing the group in that
        // time would bring it back.
        private boolean isStored(String name) {
            CompletableFuture<?> deletion = deleting.get(name);
            return (deletion == null || deletion.isDone()) && store.groups().containsKey(name);
        }

        /// The group `name`, if there is one.
        Optional<ConsumerGroup> find(String name) {
            return groups.containsKey(name) || isStored(name)
                    ? Optional.of(open(name))
                    : Optional.empty();
        }

        /// Returns the group `name`, or throws `missing` if there is none.
        ConsumerGroup find(String name, Errors missing) {
            return find(name).orElseThrow(missing::exception);
        }

        /// Returns the group `name`, and creates it if there is none.
        ConsumerGroup open(String name) {
            return groups.computeIfAbsent(name, _ -> load(stored(name)));
        }

        /// Rejects the request unless the members of the group `name` may use `bytes` more.
        void requireRoom(String name, long bytes, boolean isOfAMember) {
            Group stored = stored(name);
            long own = Optional.ofNullable(groups.get(name)).map(ConsumerGroup::bytes).orElse(0L);
            room.requireOwn(
                    name,
                    own + stored.getSerializedSize() + bytes,
                    isOfAMember,
                    Errors.GROUP_MAX_SIZE_REACHED);
            room.requireMembers(
                    groups.values().stream().mapToLong(ConsumerGroup::bytes).sum() + bytes,
                    stored.getCommitsCount() > 0,
                    isOfAMember);
            if (!isOfAMember && !store.groups().containsKey(name)) {
                room.requireStored(
                        store.bytes(), GroupRoom.Claim.NEW, Errors.COORDINATOR_LOAD_IN_PROGRESS);
            }
        }

        /// Rejects the offsets of a transaction unless they come from a current member, or name
        /// none. Returns the epoch to store for a partition's id.
        LongToIntFunction requireMayCommitInTransaction(
                String group,
                String memberId,
                @Nullable String instanceId,
                int generationOrEpoch,
                Collection<Long> partitions) {
            if (generationOrEpoch < 0) {
                return this::logEpoch;
            }
            ConsumerGroup found = find(group, Errors.ILLEGAL_GENERATION);
            var _ = StaticMembers.requireCurrent(found, memberId, instanceId);
            found.hear(memberId, generationOrEpoch, now);
            return found::logEpoch;
        }

        /// The current epoch of the partition `id`.
        int logEpoch(long id) {
            return epochs.getOrDefault(id, 0);
        }

        // Not every client detects truncation, so the members that were reading a partition when it
        // was recovered must return to their committed offsets.
        private void lookAt(CatalogueState latest) {
            if (catalogue.equals(Optional.of(latest))) {
                return;
            }
            catalogue = Optional.of(latest);
            List<LogState> recovered =
                    latest.getLogsMap().values().stream()
                            .filter(partition -> History.of(partition).epoch() > 0)
                            .toList();
            Map<Long, Integer> before = epochs;
            epochs =
                    recovered.stream()
                            .collect(
                                    Collectors.toMap(
                                            LogState::getId,
                                            partition -> History.of(partition).epoch()));
            if (!epochs.equals(before)) {
                groups.forEach((name, group) -> rewind(name, group, recovered));
            }
        }

        private void rewind(String name, ConsumerGroup group, List<LogState> recovered) {
            Optional<Set<String>> subscribed = CommitsApi.subscribed(group.subscriptions());
            recovered.stream()
                    .filter(partition ->
                            group.logEpoch(partition.getId()) < logEpoch(partition.getId()))
                    .map(LogState::getName)
                    .filter(partition ->
                            subscribed
                                    .map(all -> all.contains(Topics.ofLog(partition)))
                                    .orElse(true))
                    .findAny()
                    .ifPresent(partition -> {
                        logger.warn(
                                "partition '{}' was recovered, so the members of the group"
                                        + " '{}' return to their committed offsets",
                                partition,
                                VisibleText.line(name));
                        group.rewind(now);
                    });
        }

        /// Stores `change` after all earlier ones.
        CompletableFuture<?> change(Group.Builder change) {
            CompletableFuture<?> done =
                    store.change(number, GroupExpiry.dated(change, System.currentTimeMillis()));
            changing.put(change.getName(), done);
            if (change.getIsDeleted()) {
                groups.remove(change.getName());
                deleting.put(change.getName(), done);
            }
            return done;
        }

        private void tick() {
            changing.values().removeIf(CompletableFuture::isDone);
            deleting.values().removeIf(CompletableFuture::isDone);
            groups.forEach((name, group) -> {
                group.tick(now);
                var _ = save(name, group);
            });
            groups.entrySet()
                    .removeIf(one ->
                            one.getValue().isUnused() && !changing.containsKey(one.getKey()));
        }

        // A group that has changed since it was `seen` waits for the next sweep.
        private Stream<CompletableFuture<?>> expire(Group seen, Group.Builder change) {
            String name = seen.getName();
            if (change.getForgottenCount() > 0 && isStored(name)) {
                return Stream.of(change(change.clearGeneration().clearCommits()));
            }
            boolean isIdle =
                    !changing.containsKey(name)
                            && find(name).filter(ConsumerGroup::isUnused).isPresent()
                            && stored(name).equals(seen);
            return isIdle ? Stream.of(change(change)) : Stream.empty();
        }

        /// Stores the group's generation if it has changed. Completes with whether that succeeded.
        CompletableFuture<Boolean> save(String name, ConsumerGroup group) {
            Generation generation = group.takeUnstored().orElse(null);
            if (generation == null) {
                return CompletableFuture.completedFuture(true);
            }
            return change(Group.newBuilder().setName(name).setGeneration(generation))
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
    synchronized <T> T with(Function<Term, T> work) {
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
            term = Optional.of(new Term(store.orElseThrow(), led.get()));
            store.orElseThrow().coordinatedBy(this::live);
            store.orElseThrow().deletesBy(new GroupDeletions(this)::serve);
            logger.info("this node coordinates the consumer groups");
        }
        term.ifPresent(one -> {
            one.now = millis();
            one.lookAt(source.catalogue().get());
        });
        return term;
    }

    /// Discards all state that is not stored, for example after a change with an unknown outcome.
    synchronized void resign() {
        term.ifPresent(ended -> ended.groups.values().forEach(ConsumerGroup::resign));
        term = Optional.empty();
    }

    private synchronized Map<String, LiveGroup> live() {
        Map<String, LiveGroup> live = new HashMap<>();
        for (var entry : current().map(Term::inUse).orElse(Map.of()).entrySet()) {
            ConsumerGroup group = entry.getValue();
            if (!group.isUnused()) {
                var members = Group.newBuilder().setGeneration(group.generation());
                var shown = LiveGroup.newBuilder().setState(group.state().shown).setGroup(members);
                live.put(entry.getKey(), shown.build());
            }
        }
        return live;
    }

    synchronized void tick() {
        current().ifPresent(Term::tick);
    }

    void sweep() {
        var _ =
                KafkaErrors.ofGroup(() -> {
                    Map<String, Group> stored = with(Term::store).groups();
                    List<String> names = List.copyOf(stored.keySet());
                    for (int from = 0; from < names.size(); from += SWEPT_AT_ONCE) {
                        sweep(
                                names
                                        .subList(from, Math.min(names.size(), from + SWEPT_AT_ONCE))
                                        .stream()
                                        .flatMap(name -> Stream.ofNullable(stored.get(name)))
                                        .toList());
                    }
                });
    }

    // The groups are read before the catalogue, so a partition that the catalogue lacks was
    // deleted.
    private void sweep(List<Group> seen) {
        if (due(seen).isEmpty()) {
            return;
        }
        source.refresh().run();
        Map<Group, Group.Builder> due = due(seen);
        CompletableFuture<?>[] changes =
                with(led ->
                        due.entrySet().stream()
                                .flatMap(one -> led.expire(one.getKey(), one.getValue()))
                                .toArray(CompletableFuture[]::new));
        Deadline.after(Limits.PATIENCE).await(CompletableFuture.allOf(changes));
    }

    private Map<Group, Group.Builder> due(List<Group> seen) {
        Set<Long> partitions =
                source.catalogue().get().getLogsMap().values().stream()
                        .map(LogState::getId)
                        .collect(Collectors.toSet());
        long millis = System.currentTimeMillis();
        Map<Group, Group.Builder> due = new HashMap<>();
        for (Group group : seen) {
            GroupExpiry.due(group, partitions, millis).ifPresent(change -> due.put(group, change));
        }
        return due;
    }

    @Override
    public void close() {
        threads.close();
        resign();
    }
}
