package mylog.storage;

import java.io.IOException;
import java.nio.file.Path;
import proglog.course.Log;
import proglog.course.storage.SyncChecks;

/// Stage power-cut.
class Stage3bTest extends SyncChecks {

    @Override
    protected Log open(Path folder, int segmentBytes) throws IOException {
        return FileLog.open(folder, segmentBytes);
    }
}
