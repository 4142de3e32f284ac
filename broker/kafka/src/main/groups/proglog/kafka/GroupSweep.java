package proglog.kafka;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.Deadline;
import proglog.named.OffsetsRetention;
import proglog.named.v1.CatalogueState;
import proglog.named.v1.Group;
import proglog.named.v1.LogState;

/// Makes the changes that [GroupExpiry] finds due, for a few groups at a time, so that requests get
/// the coordinator's lock in between.
record GroupSweep(Coordinator coordinator, GroupSource source) {

    private static final Logger logger = LoggerFactory.getLogger(GroupSweep.class);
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
                                .flatMap(one -> store(led, one.getKey(), one.getValue()))
                                .toArray(CompletableFuture[]::new));
        Deadline.after(Limits.PATIENCE).await(CompletableFuture.allOf(changes));
    }

    // The thread that applies must not write the server log.
    private Stream<CompletableFuture<?>> store(
            Coordinator.Term led, Group seen, Group.Builder change) {
        Stream<CompletableFuture<?>> stored = led.expire(seen, change);
        if (!change.getIsDeleted()) {
            return stored;
        }
        Runnable log =
                () -> logger.info("{}", GroupExpiry.describe(seen, source.catalogue().get()));
        return stored.map(done -> done.thenRunAsync(log, Thread::startVirtualThread));
    }

    private Map<Group, Group.Builder> due(List<Group> seen) {
        CatalogueState all = source.catalogue().get();
        OffsetsRetention retention = source.retention().get();
        Set<Long> partitions =
                all.getLogsMap().values().stream().map(LogState::getId).collect(Collectors.toSet());
        long millis = System.currentTimeMillis();
        Map<Group, Group.Builder> due = new HashMap<>();
        for (Group group : seen) {
            GroupExpiry.due(group, partitions, one -> retention.hasExpired(one, all, millis))
                    .ifPresent(change -> due.put(group, change));
        }
        return due;
    }
}
