package proglog.discovery;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import proglog.HostPort;

/// The settings of a member. Immutable.
///
/// @param nodeName unique in the cluster
/// @param bindAddress where it listens: host:port; port 0 takes any free one
/// @param advertisedAddress where the others reach it, if not at `bindAddress`: host:port, or a
///   host alone for the port that it listens on
/// @param tags what it tells the others
/// @param join seed addresses, where other members may be: `host:port`, or `dns:///name:port` for
///   all addresses of the name; none for the first node of a cluster
/// @param clusterId the name of its cluster; nodes of other clusters are rejected
/// @param periods the intervals and timeouts of the protocol
public record MembershipConfig(
        String nodeName,
        String bindAddress,
        Optional<String> advertisedAddress,
        Map<String, String> tags,
        List<String> join,
        String clusterId,
        Periods periods) {

    private static final String NAME = "[A-Za-z0-9]([-A-Za-z0-9._]{0,62})";

    /// Copies the collections, and rejects invalid values.
    public MembershipConfig {
        requireName("node name", nodeName);
        requireName("cluster id", clusterId);
        HostPort.parse(bindAddress);
        tags = Map.copyOf(tags);
        join = List.copyOf(join);
        for (String tag : tags.keySet()) {
            if (tag.startsWith(Tags.RESERVED)) {
                throw new IllegalArgumentException("the tag %s is reserved".formatted(tag));
            }
        }
        join.forEach(SeedAddresses::require);
    }

    private static void requireName(String what, String name) {
        if (!name.matches(NAME)) {
            throw new IllegalArgumentException(
                    "%s %s is not 1 to 63 letters, digits, dots, hyphens and underscores"
                            .formatted(what, name));
        }
    }

    /// The first node of a cluster called `proglog`.
    public static MembershipConfig of(String nodeName, String bindAddress) {
        return new MembershipConfig(
                nodeName,
                bindAddress,
                Optional.empty(),
                Map.of(),
                List.of(),
                "proglog",
                Periods.standard());
    }

    /// With another advertised address: host:port, or a host alone.
    public MembershipConfig withAdvertisedAddress(String address) {
        return new MembershipConfig(
                nodeName, bindAddress, Optional.of(address), tags, join, clusterId, periods);
    }

    /// With one more tag.
    public MembershipConfig withTag(String name, String value) {
        Map<String, String> more = new TreeMap<>(tags);
        more.put(name, value);
        return withTags(more);
    }

    /// With other tags.
    public MembershipConfig withTags(Map<String, String> tags) {
        return new MembershipConfig(
                nodeName, bindAddress, advertisedAddress, tags, join, clusterId, periods);
    }

    /// With other seed addresses.
    public MembershipConfig withJoin(List<String> join) {
        return new MembershipConfig(
                nodeName, bindAddress, advertisedAddress, tags, join, clusterId, periods);
    }

    /// With another cluster id.
    public MembershipConfig withClusterId(String clusterId) {
        return new MembershipConfig(
                nodeName, bindAddress, advertisedAddress, tags, join, clusterId, periods);
    }

    /// With other periods.
    public MembershipConfig withPeriods(Periods periods) {
        return new MembershipConfig(
                nodeName, bindAddress, advertisedAddress, tags, join, clusterId, periods);
    }
}
