package proglog.kafka;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import proglog.Deadline;
import proglog.named.v1.Group;
import proglog.named.v1.LogState;

/// Makes the changes that [GroupExpiry] finds due, for a few groups at a time, so that requests get
/// the coordinator's lock in between.
record GroupSweep(Coordinator coordinator, GroupSource source) {

    private static final int SWEPT_AT_ONCE = 100;

    void run() {
        var _ =
                KafkaErrors.ofGroup(() -> {
                    Map<String, Group> stored = coordinator.with(Coordinator.Term::store).groups();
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
                coordinator.with(led ->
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
}
