package proglog.cli.node;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.ThreadMXBean;
import com.sun.management.VMOption;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import proglog.Deadline;
import proglog.background.BackgroundThread;

/// Makes G1 return the free heap of an idle node to the system. For one thread only.
///
/// G1 shrinks the heap only after a marking cycle, and an idle node has none. As permanent flags,
/// the periodic cycle would mark an idle node's heap again and again, and a low `MaxHeapFreeRatio`
/// would take a busy node's young generation away. So this class sets those flags for a moment,
/// when [IdleHeap] says so. A full collection would free more, but could outlast an election
/// timeout.
final class HeapRelease {

    private static final String INTERVAL = "G1PeriodicGCInterval";
    private static final String MAX_FREE = "MaxHeapFreeRatio";
    private static final String MIN_FREE = "MinHeapFreeRatio";
    private static final String MARKING = "G1 Concurrent GC";
    private static final String YOUNG = "G1 Young Generation";
    private static final Duration POLL = Duration.ofMillis(200);
    private static final Duration STEP = Duration.ofSeconds(20);
    private static final int GARBAGE_BYTES = 256 * 1024;

    private final HotSpotDiagnosticMXBean jvm =
            ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
    private final AtomicReference<byte[]> garbage = new AtomicReference<>(); // or C2 would omit it
    private final MemoryPoolMXBean oldGeneration;
    // In an order in which the JVM accepts their values again.
    private final List<VMOption> flags =
            Stream.of(INTERVAL, MAX_FREE, MIN_FREE).map(jvm::getVMOption).toList();

    private HeapRelease(MemoryPoolMXBean oldGeneration) {
        this.oldGeneration = oldGeneration;
    }

    /// That of this JVM; empty if it has another collector, or if the operator has set one of the
    /// flags.
    static Optional<HeapRelease> find() {
        return ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getName().equals("G1 Old Gen"))
                .findAny()
                .map(HeapRelease::new)
                .filter(found ->
                        found.flags.stream()
                                .allMatch(flag -> flag.getOrigin() == VMOption.Origin.DEFAULT));
    }

    /// Watches the heap until the process ends.
    void start() {
        var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        IdleHeap heap = new IdleHeap(this::size, this::shrink);
        var _ =
                BackgroundThread.repeat(
                        "heap-release",
                        IdleHeap.PERIOD,
                        () -> heap.look(threads.getTotalThreadAllocatedBytes()));
    }

    IdleHeap.Size size() {
        return new IdleHeap.Size(
                Runtime.getRuntime().totalMemory(), oldGeneration.getUsage().getUsed());
    }

    /// Shrinks the heap to its live objects and some room, within a minute.
    void shrink() {
        mark();
        if (size().old() > IdleHeap.KEPT_BYTES) {
            compact();
            mark();
        }
    }

    // A cycle has the pauses Remark, which resizes the heap, and Cleanup.
    private void mark() {
        long before = count(MARKING);
        try {
            jvm.setVMOption(MIN_FREE, "0");
            jvm.setVMOption(MAX_FREE, Integer.toString(size().keptPercent()));
            jvm.setVMOption(INTERVAL, "1000");
            var _ = Deadline.after(STEP).poll(POLL, () -> count(MARKING) >= before + 2);
        } finally {
            flags.forEach(flag -> jvm.setVMOption(flag.getName(), flag.getValue()));
        }
    }

    // Marking frees only the regions without a live object. G1 evacuates the others during the next
    // young collections, and nothing but allocation causes those.
    private void compact() {
        Deadline end = Deadline.after(STEP);
        for (int fruitless = 0; fruitless < 3 && end.pause(POLL); ) {
            long old = size().old();
            for (long before = count(YOUNG); count(YOUNG) == before && !end.hasPassed(); ) {
                garbage.set(new byte[GARBAGE_BYTES]);
            }
            fruitless += size().old() < old ? 0 : 1;
        }
    }

    private static long count(String collections) {
        return ManagementFactory.getGarbageCollectorMXBeans().stream()
                .filter(collector -> collector.getName().equals(collections))
                .mapToLong(GarbageCollectorMXBean::getCollectionCount)
                .sum();
    }
}
