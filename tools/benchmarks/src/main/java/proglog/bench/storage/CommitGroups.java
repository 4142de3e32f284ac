package proglog.bench.storage;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// How appends shared syncs, derived from the store files: each frame contains the position synced
/// before it, so all frames of a group have the same one.
///
/// @param groups how many writes with a sync there were
/// @param records in all groups
/// @param bytes of all frames
record CommitGroups(long groups, long records, long bytes) {

    private static final int STORE_HEADER_BYTES = 32;

    static CommitGroups of(List<Path> stores) throws IOException {
        CommitGroups sum = new CommitGroups(0, 0, 0);
        for (Path store : stores) {
            CommitGroups one = of(store);
            sum =
                    new CommitGroups(
                            sum.groups + one.groups,
                            sum.records + one.records,
                            sum.bytes + one.bytes);
        }
        return sum;
    }

    private static CommitGroups of(Path store) throws IOException {
        long groups = 0;
        long records = 0;
        long bytes = 0;
        long synced = -1;
        long left = Files.size(store) - STORE_HEADER_BYTES;
        try (DataInputStream in =
                new DataInputStream(
                        new BufferedInputStream(Files.newInputStream(store), 1 << 20))) {
            in.skipNBytes(STORE_HEADER_BYTES);
            while (left > 0) {
                int length = in.readInt(); // of all behind the checksum
                if (length == 0) {
                    break; // zeros that later appends replace
                }
                in.skipNBytes(4 + 8 + 8); // checksum, first offset, time
                long syncedBefore = in.readLong();
                int count = in.readInt();
                in.skipNBytes(length - 28);
                left -= 8 + length;
                if (count > 0) {
                    groups += syncedBefore == synced ? 0 : 1;
                    records += count;
                    bytes += 8 + length;
                    synced = syncedBefore;
                }
            }
        }
        return new CommitGroups(groups, records, bytes);
    }

    double recordsPerGroup() {
        return (double) records / groups;
    }

    double bytesPerGroup() {
        return (double) bytes / groups;
    }
}
