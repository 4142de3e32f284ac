package proglog.agent;

import com.sun.management.UnixOperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;

/// How many replicas a process can hold, which gives the default of `max-log-copies`. Immutable.
///
/// @param openFiles how many files and sockets the process may have open
record ReplicaCapacity(long heapBytes, long openFiles) {

    private static final long HEAP_BYTES_OF_A_REPLICA = 256 << 10;
    private static final int FILES_OF_A_REPLICA = 3;
    private static final int MIN_DEFAULT = 256;
    private static final int MAX_DEFAULT = 1_000_000;

    static ReplicaCapacity ofThisProcess() {
        long files =
                ManagementFactory.getOperatingSystemMXBean()
                                instanceof UnixOperatingSystemMXBean unix
                        ? unix.getMaxFileDescriptorCount()
                        : -1;
        return new ReplicaCapacity(
                Runtime.getRuntime().maxMemory(), files > 0 ? files : Long.MAX_VALUE);
    }

    /// The limit that `auto` stands for.
    int byDefault() {
        return Math.clamp(Math.min(byHeap(), byFiles()), MIN_DEFAULT, MAX_DEFAULT);
    }

    /// What the process lacks for `limit` replicas, in a sentence for each resource.
    List<String> shortages(int limit) {
        List<String> shortages = new ArrayList<>();
        if (limit > byHeap()) {
            shortages.add(
                    "max-log-copies is %s, but a heap of %s MiB holds only about %s replicas: give the node more memory, or lower the setting"
                            .formatted(limit, heapBytes >> 20, byHeap()));
        }
        if (limit > byFiles()) {
            shortages.add(
                    "max-log-copies is %s, but %s open files are enough for only about %s replicas: raise ulimit -n, or lower the setting"
                            .formatted(limit, openFiles, byFiles()));
        }
        return shortages;
    }

    private long byHeap() {
        return heapBytes / HEAP_BYTES_OF_A_REPLICA;
    }

    // A quarter of the files remains for connections, snapshots and the JVM.
    private long byFiles() {
        return (openFiles - openFiles / 4) / FILES_OF_A_REPLICA;
    }
}
