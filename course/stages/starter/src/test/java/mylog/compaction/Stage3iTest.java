package mylog.compaction;

import java.io.IOException;
import java.nio.file.Path;
import mylog.storage.FileLog;
import proglog.course.Log;
import proglog.course.storage.CompactionChecks;
import proglog.course.storage.KeyedLog;

/// Stage compaction.
class Stage3iTest extends CompactionChecks {

    @Override
    protected Log open(Path directory, int segmentBytes) throws IOException {
        return FileLog.open(directory, segmentBytes);
    }

    @Override
    protected KeyedLog openKeyed(Path directory, int segmentBytes) throws IOException {
        return CompactedLog.open(directory, segmentBytes);
    }
}
