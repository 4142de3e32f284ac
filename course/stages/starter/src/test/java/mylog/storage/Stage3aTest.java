package mylog.storage;

import java.io.IOException;
import java.nio.file.Path;
import proglog.course.Log;
import proglog.course.storage.FileChecks;

/// Stage file.
class Stage3aTest extends FileChecks {

    @Override
    protected Log open(Path folder, int segmentBytes) throws IOException {
        return FileLog.open(folder, segmentBytes);
    }
}
