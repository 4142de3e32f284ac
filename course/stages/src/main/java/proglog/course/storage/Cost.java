package proglog.course.storage;

import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;
import proglog.course.disk.Operation;
import proglog.course.disk.SimulatedDisk;

/// What one call asks of the disk.
///
/// @param bytes those that it reads and writes
/// @param idleSyncs its syncs of a file or directory that had no unsynced change
record Cost(long bytes, long syncs, long idleSyncs) {

    /// The median of nine appends of `values`. So a log may now and then begin a segment, or
    /// reserve space for many appends.
    static Cost ofAnAppend(Run run, String... values) {
        Meter meter = new Meter(run.disk());
        run.disk().watch(meter::note);
        List<Cost> costs = new ArrayList<>();
        while (costs.size() < 9) {
            meter.take();
            run.append(values);
            costs.add(meter.take());
        }
        return new Cost(
                median(costs, Cost::bytes),
                median(costs, Cost::syncs),
                median(costs, Cost::idleSyncs));
    }

    private static long median(List<Cost> costs, ToLongFunction<Cost> part) {
        return costs.stream().mapToLong(part).sorted().toArray()[costs.size() / 2];
    }

    /// Guarded by the disk, which holds its lock while it tells of an operation.
    private static final class Meter {

        private final SimulatedDisk disk;
        private long written;
        private long syncs;
        private long idleSyncs;
        private int unsynced;

        Meter(SimulatedDisk disk) {
            this.disk = disk;
        }

        void note(Operation operation) {
            int before = unsynced;
            unsynced = unsynced();
            written += operation.length();
            if (operation.kind() == Operation.Kind.SYNC) {
                syncs++;
                idleSyncs += unsynced == before ? 1 : 0;
            }
        }

        /// The cost since the last call.
        Cost take() {
            synchronized (disk) {
                Cost cost = new Cost(written + disk.takeBytesRead(), syncs, idleSyncs);
                written = 0;
                syncs = 0;
                idleSyncs = 0;
                unsynced = unsynced();
                return cost;
            }
        }

        private int unsynced() {
            return disk.unsyncedBytes().size() + disk.unsyncedFolders().size();
        }
    }
}
