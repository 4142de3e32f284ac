package proglog.consensus;

import java.nio.file.Path;
import proglog.storage.SegmentedLogConfig;

/// Copied records that need no other node.
final class Copies {

    private Copies() {}

    static CopiedRecords open(Path folder) {
        return CopiedRecords.open(
                folder,
                SegmentedLogConfig.defaults(),
                "a",
                node -> {
                    throw new AssertionError("asked " + node);
                });
    }
}
