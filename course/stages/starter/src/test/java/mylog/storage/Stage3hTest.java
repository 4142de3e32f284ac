package mylog.storage;

import java.io.IOException;
import java.nio.file.Path;
import proglog.course.Log;
import proglog.course.storage.GroupCommitChecks;

/// Stage group-commit.
class Stage3hTest extends GroupCommitChecks {

    @Override
    protected Log open(Path folder, int segmentBytes) throws IOException {
        return FileLog.open(folder, segmentBytes);
    }
}
