package proglog.topics.groups;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import proglog.CorruptLogException;
import proglog.topics.catalogue.Holder;
import proglog.topics.catalogue.Holdings;
import proglog.topics.v1.Group;
import proglog.topics.v1.Roster;
import proglog.topics.v1.RosterMember;

/// The stored members of the groups that use the consumer protocol of KIP-848. Only the thread that
/// applies commands changes them, and any thread may read them.
public final class Rosters {

    private static final int BYTES_OF_A_ROSTER = 256; // its entry, and the headers of its objects
    private static final int BYTES_OF_A_MEMBER = 160;

    /// A change copies the map of members, but decodes and encodes only the members that it names.
    private record Stored(Roster head, Map<String, ByteString> members) {

        long bytes() {
            return BYTES_OF_A_ROSTER
                    + head.getSerializedSize()
                    + members.values().stream()
                            .mapToLong(member -> BYTES_OF_A_MEMBER + (long) member.size())
                            .sum();
        }

        Roster decode() {
            Roster.Builder roster = head.toBuilder();
            try {
                for (ByteString member : members.values()) {
                    roster.addMembers(RosterMember.parseFrom(member));
                }
            } catch (InvalidProtocolBufferException malformed) {
                throw new CorruptLogException("a member of a group cannot be read", malformed);
            }
            return roster.build();
        }
    }

    private final Map<String, Stored> byName = new ConcurrentHashMap<>();
    private final Holdings holdings;

    /// @param holdings count the memory of each roster
    Rosters(Holdings holdings) {
        this.holdings = holdings;
    }

    Optional<Roster> find(String name) {
        return Optional.ofNullable(byName.get(name)).map(Stored::decode);
    }

    /// About how much memory the roster of the group `name` takes.
    long bytes(String name) {
        return Optional.ofNullable(byName.get(name)).map(Stored::bytes).orElse(0L);
    }

    /// Whether `group` has members, in either protocol.
    public boolean hasMembers(Group group) {
        return group.getGeneration().getMembersCount() > 0
                || find(group.getName()).filter(one -> one.getMembersCount() > 0).isPresent();
    }

    void apply(Roster change) {
        Stored before = byName.get(change.getName());
        Map<String, ByteString> members =
                new LinkedHashMap<>(before == null ? Map.of() : before.members());
        change.getRemovedList().forEach(members::remove);
        change.getMembersList()
                .forEach(member -> members.put(member.getId(), member.toByteString()));
        Stored after =
                new Stored(change.toBuilder().clearMembers().clearRemoved().build(), members);
        byName.put(change.getName(), after);
        count(after, 1);
        if (before != null) {
            count(before, -1);
        }
    }

    void remove(String name) {
        Optional.ofNullable(byName.remove(name)).ifPresent(removed -> count(removed, -1));
    }

    private void count(Stored roster, int sign) {
        Roster head = roster.head();
        holdings.add(Holder.of(head.getHolder(), head.getName()), sign * roster.bytes());
    }

    public byte[] snapshot() throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (Stored roster : byName.values()) {
            roster.decode().writeDelimitedTo(out);
        }
        return out.toByteArray();
    }

    public void restore(byte[] all) throws IOException {
        List.copyOf(byName.keySet()).forEach(this::remove);
        InputStream in = new ByteArrayInputStream(all);
        while (in.available() > 0) {
            apply(Roster.parseDelimitedFrom(in));
        }
    }
}
