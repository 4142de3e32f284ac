package proglog.topics.replicas;

import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.background.BackgroundFailures;
import proglog.consensus.Consensus;
import proglog.topics.catalogue.DiskSpace;
import proglog.topics.decisions.NodeEvent;

/// The thread that checks the node's [DiskSpace] twice a second. It keeps or releases the reserve,
/// tells the `DiskAdmission` how much room the other nodes have, and transfers the default log's
/// leadership to those nodes while this disk is full. Not thread-safe.
public final class DiskWatch {

    private static final Logger logger = LoggerFactory.getLogger(DiskWatch.class);
    private static final Duration PERIOD = Duration.ofMillis(500);

    private final ReplicaContext node;
    private final DiskSpace disk;
    private boolean wasFull;
    private Optional<String> reported = Optional.empty(); // as the problem of each replica

    public DiskWatch(ReplicaContext node) {
        this.node = node;
        this.disk = node.disk();
    }

    /// The thread's main loop.
    public void run() throws InterruptedException {
        while (true) {
            if (disk.isKept() || node.catalogue().isInUse()) {
                BackgroundFailures.attempt("logs-disk", this::look);
            }
            Thread.sleep(PERIOD);
        }
    }

    private void look() {
        if (node.admission().defaultLog().obstacle().isPresent()) {
            disk.release();
        } else {
            disk.keep();
        }
        node.admission().majorityHas(majoritysRoom());
        node.admission().nodesHave(rooms());
        Optional<String> obstacle = disk.obstacle();
        if (!node.admission().obstacle().equals(reported) || obstacle.isPresent() != wasFull) {
            reported = node.admission().obstacle();
            node.link().post(new NodeEvent.DiskChanged(obstacle.isPresent()));
        }
        if (obstacle.isPresent() != wasFull) {
            wasFull = obstacle.isPresent();
            obstacle.ifPresentOrElse(
                    why -> logger.warn("appends are rejected: {}", why),
                    () -> logger.info("the disk has room for appends again"));
        }
        if (wasFull) {
            handOver();
        }
    }

    // This node is one of the majority, and checks its own disk with each append.
    private long majoritysRoom() {
        List<Long> rooms =
                others().stream()
                        .flatMap(name -> room(name).stream().boxed())
                        .sorted(Comparator.reverseOrder())
                        .toList();
        int needed = node.reports().nodes().size() / 2;
        return needed == 0 || rooms.size() < needed
                ? DiskSpace.PLENTY_BYTES
                : rooms.get(needed - 1);
    }

    private Map<String, Long> rooms() {
        Map<String, Long> rooms = new HashMap<>(Map.of(node.name(), disk.room()));
        others().forEach(name -> room(name).ifPresent(room -> rooms.put(name, room)));
        return rooms;
    }

    private List<String> others() {
        return node.reports().names().stream().filter(name -> !name.equals(node.name())).toList();
    }

    private OptionalLong room(String name) {
        return node.reports().of(name).stream()
                .mapToLong(
                        said -> said.hasRoomBytes() ? said.getRoomBytes() : DiskSpace.PLENTY_BYTES)
                .findAny();
    }

    private void handOver() {
        Consensus<?> cluster = node.editor().cluster();
        if (cluster.leadership().isSelf()) {
            others().stream()
                    .filter(name -> room(name).orElse(0) >= DiskSpace.LEAST_BYTES)
                    .max(Comparator.comparingLong(name -> room(name).orElse(0)))
                    .ifPresent(name -> {
                        var _ = cluster.transferLeadership(name); // the next look tries again
                    });
        }
    }
}
