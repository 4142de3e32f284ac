package proglog.named;

import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import proglog.consensus.Share;
import proglog.named.v1.Group;

/// Counts the memory of the stored groups by their owners, and by each owner's [families of
/// names][Share#family]. Only the thread that applies commands counts, and any thread may read.
final class GroupOwners {

    // Each group may be a family, so families share counters. Few meet a large one that way.
    private static final int FAMILIES = 1 << 16;

    private final Map<Integer, Long> byOwner = new ConcurrentHashMap<>();
    private final Map<Integer, Long> byFamily = new ConcurrentHashMap<>();

    /// The committer in the partition with the lowest id; 0 for a group without commits.
    private static int owner(Group group) {
        return group.getCommitsMap().entrySet().stream()
                .min(Map.Entry.comparingByKey())
                .map(first -> first.getValue().getCommitter())
                .orElse(0);
    }

    private static int family(int owner, String name) {
        return Math.floorMod(Objects.hash(owner, Share.family(name)), FAMILIES);
    }

    /// Adds `bytes`, which are negative for a group that goes.
    void count(Group group, long bytes) {
        int owner = owner(group);
        byOwner.merge(owner, bytes, (sum, more) -> sum + more == 0 ? null : sum + more);
        byFamily.merge(
                family(owner, group.getName()),
                bytes,
                (sum, more) -> sum + more == 0 ? null : sum + more);
    }

    long bytesOf(int owner) {
        return byOwner.getOrDefault(owner, 0L);
    }

    long bytesOf(int owner, String name) {
        return byFamily.getOrDefault(family(owner, name), 0L);
    }

    long largestOwner() {
        return byOwner.values().stream().reduce(0L, Math::max);
    }

    long largestFamily() {
        return byFamily.values().stream().reduce(0L, Math::max);
    }

    void clear() {
        byOwner.clear();
        byFamily.clear();
    }
}
