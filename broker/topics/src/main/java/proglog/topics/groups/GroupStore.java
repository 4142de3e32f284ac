package proglog.topics.groups;

import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import proglog.Bytes;
import proglog.CorruptLogException;
import proglog.Deadline;
import proglog.LogUnavailableException;
import proglog.consensus.Consensus;
import proglog.storage.ExpiryClock;
import proglog.topics.catalogue.CommandKind;
import proglog.topics.catalogue.History;
import proglog.topics.catalogue.Holder;
import proglog.topics.catalogue.Holdings;
import proglog.topics.catalogue.PartitionNames;
import proglog.topics.catalogue.Rejection;
import proglog.topics.v1.Commit;
import proglog.topics.v1.Generation;
import proglog.topics.v1.Group;
import proglog.topics.v1.GroupDeletion;
import proglog.topics.v1.GroupPage;
import proglog.topics.v1.GroupQuery;
import proglog.topics.v1.GroupReset;
import proglog.topics.v1.LiveGroup;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.Roster;

/// The consumer groups of the cluster with their members and commits, on a node that has a replica
/// of them. Thread-safe.
///
/// The groups are stored in the partition `kafka:groups`, which has no records. So they are placed,
/// moved, backed up and repaired as any partition is, and its retention deletes the commands that a
/// snapshot covers.
public final class GroupStore {

    /// The prefix that marks a group's position among the positions of a partition's consumers.
    public static final String PREFIX = "group:";

    static final String STABLE = "Stable";
    static final String CONSUMER = "consumer";
    private static final int PAGE_BYTES = 256 << 10;

    private final Consensus<?> raft;
    private final State state;
    private final ExpiryClock clock;
    private volatile Supplier<Map<String, LiveGroup>> inUse = Map::of;
    private volatile Optional<Consumer<GroupDeletion>> deleter = Optional.empty();

    public GroupStore(Consensus<?> raft, State state, ExpiryClock clock) {
        this.raft = raft;
        this.state = state;
        this.clock = clock;
    }

    /// The clock that dates the groups' changes, and by which they expire.
    public ExpiryClock clock() {
        return clock;
    }

    /// The node that leads the groups, and the barrier for reading.
    public Consensus<?> consensus() {
        return raft;
    }

    /// The groups by name, as far as this node has applied their changes. The map follows them, and
    /// decodes a group each time that it returns one.
    public Map<String, Group> groups() {
        return Collections.unmodifiableMap(Maps.transformValues(state.groups, State::decode));
    }

    /// The members of the group `name`, if it uses the consumer protocol of KIP-848.
    public Optional<Roster> roster(String name) {
        return state.rosters.find(name);
    }

    /// About how much memory all groups take.
    public long bytes() {
        return holdings().total();
    }

    /// Who holds those [#bytes].
    public Holdings holdings() {
        return state.holdings;
    }

    /// The part of [#bytes] that the groups of a committer take.
    public long bytesOf(int committer) {
        return holdings().of(committer);
    }

    /// The part of that for the groups whose names are of the same family as `name`.
    public long bytesOf(int committer, String name) {
        return holdings().ofFamily(Holder.of(committer, name));
    }

    /// Whether the stored `group` has members, in either protocol.
    public boolean hasMembers(Group group) {
        return state.rosters.hasMembers(group);
    }

    /// The groups to evict for `limit`, the longest idle first. None was used after `lastUse`.
    public List<String> surplus(long limit, Instant lastUse) {
        return new IdleGroups(state).surplus(limit, lastUse);
    }

    /// Replicates `change` as [Consensus#propose] does.
    public CompletableFuture<?> change(long term, Group change) {
        return raft.propose(term, CommandKind.command(CommandKind.GROUPS, change.toByteArray()));
    }

    /// The same for a change of members.
    public CompletableFuture<?> change(long term, Roster change) {
        return raft.propose(term, CommandKind.command(CommandKind.ROSTERS, change.toByteArray()));
    }

    /// Whether `command` deletes a group, offsets or members, and adds nothing. A full disk takes
    /// it. Members count, because only a group without members can be deleted.
    public static boolean onlyDeletes(Bytes command) {
        if (command.isEmpty()) {
            return false;
        }
        if (command.byteAt(0) == CommandKind.GROUPS) {
            Group change = State.decode(CommandKind.content(command));
            return change.getCommitsCount() + change.getGeneration().getMembersCount() == 0;
        }
        return command.byteAt(0) == CommandKind.ROSTERS
                && State.decodeRoster(CommandKind.content(command)).getMembersCount() == 0;
    }

    /// Lets descriptions of groups show what only the coordinator knows.
    ///
    /// @param inUse returns the state and the members of each group that is in use, by its name
    public void coordinatedBy(Supplier<Map<String, LiveGroup>> inUse) {
        this.inUse = inUse;
    }

    /// Lets the coordinator make the deletions that other ports ask for, because only the
    /// coordinator knows the present members.
    public void deletesBy(Consumer<GroupDeletion> coordinator) {
        this.deleter = Optional.of(coordinator);
    }

    /// Deletes a group or some of its offsets, if this node is the coordinator.
    public void delete(GroupDeletion deletion, Deadline deadline) {
        deadline.await(raft.barrier());
        deleter.orElseThrow(() ->
                        new LogUnavailableException(
                                "the groups have no coordinator: the leader of '%s' needs a Kafka port"
                                        .formatted(PartitionNames.GROUPS)))
                .accept(deletion);
    }

    /// The first of the groups that `query` asks for.
    public GroupPage page(GroupQuery query) {
        Map<String, LiveGroup> live = inUse.get();
        Iterator<String> names =
                Sets.union(live.keySet(), state.groups.keySet()).stream()
                        .filter(name -> query.getName().isEmpty() || name.equals(query.getName()))
                        .filter(name -> name.compareTo(query.getAfter()) > 0)
                        .sorted()
                        .iterator();
        GroupPage.Builder page = GroupPage.newBuilder();
        int bytes = 0;
        while (names.hasNext() && bytes < PAGE_BYTES) {
            LiveGroup group = described(names.next(), live);
            page.addGroups(group);
            bytes += group.getSerializedSize();
        }
        return page.setHasMore(names.hasNext()).build();
    }

    /// All groups with their present members, each decoded when the stream reaches it.
    public Stream<LiveGroup> described() {
        Map<String, LiveGroup> live = inUse.get();
        return Sets.union(live.keySet(), state.groups.keySet()).stream()
                .map(name -> described(name, live));
    }

    private LiveGroup described(String name, Map<String, LiveGroup> live) {
        Group.Builder group =
                groups().getOrDefault(name, Group.getDefaultInstance()).toBuilder().setName(name);
        LiveGroup now = live.get(name);
        if (now != null) {
            return now.toBuilder()
                    .setGroup(group.setGeneration(now.getGroup().getGeneration()))
                    .build();
        }
        LiveGroup.Builder stored = LiveGroup.newBuilder().setGroup(group);
        roster(name).ifPresent(stored::setRoster);
        return stored.setState(state.rosters.hasMembers(stored.getGroup()) ? STABLE : "Empty")
                .build();
    }

    /// The positions of the groups in `partition`.
    public Map<String, Long> positions(PartitionEntry partition) {
        History history = History.of(partition);
        Map<String, Long> positions = new TreeMap<>();
        state.committers
                .getOrDefault(partition.getId(), Set.of())
                .forEach(name -> {
                    Commit commit =
                            groups().getOrDefault(name, Group.getDefaultInstance())
                                    .getCommitsMap()
                                    .get(partition.getId());
                    if (commit != null && commit.getOffset() >= 0) {
                        positions.put(PREFIX + name, history.current(commit).getOffset());
                    }
                });
        return positions;
    }

    /// Sets the position of a group that has no members, if this node leads.
    public void reset(GroupReset reset, Deadline deadline) {
        long term = raft.leadership().term();
        deadline.await(raft.barrier());
        Group group = groups().get(reset.getGroup());
        if (group == null) {
            throw Rejection.failedPrecondition(
                    "there is no consumer group '%s'".formatted(reset.getGroup()));
        }
        if (state.rosters.hasMembers(group)) {
            throw Rejection.failedPrecondition(
                    "the consumer group '%s' has members: stop them, and try again when their sessions have ended"
                            .formatted(group.getName()));
        }
        PartitionEntry partition = reset.getPartition();
        Commit commit =
                Commit.newBuilder()
                        .setOffset(reset.getOffset())
                        .setLeaderEpoch(-1)
                        .setLogEpoch(History.of(partition).epoch())
                        .setMillis(clock.millis())
                        .build();
        Group.Builder change = Group.newBuilder().setName(group.getName());
        var _ = deadline.await(change(term, change.putCommits(partition.getId(), commit).build()));
    }

    /// The replicated state. Most groups may be abandoned ones, so all are kept encoded.
    public static final class State {

        private static final int BYTES_OF_A_GROUP =
                112; // its entry, and the headers of its objects
        private static final int BYTES_OF_A_COMMIT = 40; // its entry among the committers

        private final Map<String, byte[]> groups = new ConcurrentHashMap<>();
        private final Map<Long, Set<String>> committers = new ConcurrentHashMap<>(); // by partition
        private final Holdings holdings = new Holdings();
        private final Rosters rosters = new Rosters(holdings);

        private static Group decode(byte[] group) {
            return decode(ByteBuffer.wrap(group));
        }

        private static Group decode(ByteBuffer group) {
            try {
                return Group.parseFrom(group);
            } catch (InvalidProtocolBufferException malformed) {
                throw new CorruptLogException("a change of a group cannot be read", malformed);
            }
        }

        private static Roster decodeRoster(ByteBuffer roster) {
            try {
                return Roster.parseFrom(roster);
            } catch (InvalidProtocolBufferException malformed) {
                throw new CorruptLogException("a change of a group cannot be read", malformed);
            }
        }

        public void apply(ByteBuffer command) {
            Group change = decode(command);
            if (change.getIsDeleted() || change.hasGeneration()) {
                rosters.remove(change.getName());
            }
            store(change);
        }

        /// Applies a change of members. The group's generation gets its time, for the expiry.
        public void applyRoster(ByteBuffer command) {
            Roster change = decodeRoster(command);
            rosters.apply(change);
            var dated =
                    Generation.newBuilder().setProtocolType(CONSUMER).setMillis(change.getMillis());
            store(Group.newBuilder().setName(change.getName()).setGeneration(dated).build());
        }

        public Stream<Group> all() {
            return groups.values().stream().map(State::decode);
        }

        public Rosters rosters() {
            return rosters;
        }

        Holdings holdings() {
            return holdings;
        }

        private void store(Group change) {
            Optional<Group> before =
                    Optional.ofNullable(groups.get(change.getName())).map(State::decode);
            Optional<Group> after =
                    change.getIsDeleted()
                            ? Optional.empty()
                            : Optional.of(changed(before.orElse(change), change));
            replace(change.getName(), before, after);
        }

        private static Group changed(Group before, Group change) {
            Group.Builder after =
                    before.toBuilder().clearForgotten().putAllCommits(change.getCommitsMap());
            change.getForgottenList().forEach(after::removeCommits);
            return (change.hasGeneration() ? after.setGeneration(change.getGeneration()) : after)
                    .build();
        }

        private void replace(String name, Optional<Group> before, Optional<Group> after) {
            groups.compute(name, (_, _) -> after.map(Group::toByteArray).orElse(null));
            Set<Long> partitions = partitions(after);
            partitions.forEach(partitionId ->
                    committers
                            .computeIfAbsent(partitionId, _ -> ConcurrentHashMap.newKeySet())
                            .add(name));
            for (long partitionId : Sets.difference(partitions(before), partitions)) {
                committers.computeIfPresent(
                        partitionId,
                        (_, names) -> names.remove(name) && names.isEmpty() ? null : names);
            }
            after.ifPresent(group -> holdings.add(holder(group), bytes(group)));
            before.ifPresent(group -> holdings.add(holder(group), -bytes(group)));
        }

        // The committer in the partition with the lowest id, or else who has last joined.
        static Holder holder(Group group) {
            int key =
                    group.getCommitsMap().entrySet().stream()
                            .min(Map.Entry.comparingByKey())
                            .map(first -> first.getValue().getCommitter())
                            .orElse(group.getGeneration().getHolder());
            return Holder.of(key, group.getName());
        }

        private static Set<Long> partitions(Optional<Group> group) {
            return group.map(one -> one.getCommitsMap().keySet()).orElse(Set.of());
        }

        static long bytes(Group group) {
            return BYTES_OF_A_GROUP
                    + (long) group.getName().length()
                    + group.getSerializedSize()
                    + (long) group.getCommitsCount() * BYTES_OF_A_COMMIT;
        }

        public byte[] snapshot() throws IOException {
            int size =
                    groups.values().stream()
                            .mapToInt(CodedOutputStream::computeByteArraySizeNoTag)
                            .sum();
            byte[] all = new byte[size];
            CodedOutputStream out = CodedOutputStream.newInstance(all);
            for (byte[] group : groups.values()) {
                out.writeByteArrayNoTag(group);
            }
            return all;
        }

        /// Also deletes the rosters, which are restored after it.
        public void restore(byte[] all) throws IOException {
            groups.clear();
            committers.clear();
            rosters.restore(new byte[0]);
            holdings.clear();
            InputStream in = new ByteArrayInputStream(all);
            while (in.available() > 0) {
                Group group = Group.parseDelimitedFrom(in);
                replace(group.getName(), Optional.empty(), Optional.of(group));
            }
        }
    }
}
