package mylog.storage;

import java.io.IOException;
import java.nio.file.Path;
import proglog.course.Log;
import proglog.course.storage.SegmentChecks;

/// Stage segments.
class Stage3gTest extends SegmentChecks {

    @Override
    protected Log open(Path folder, int segmentBytes) throws IOException {
        return FileLog.open(folder, segmentBytes);
    }
}
