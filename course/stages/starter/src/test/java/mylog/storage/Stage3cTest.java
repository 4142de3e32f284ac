package mylog.storage;

import java.io.IOException;
import java.nio.file.Path;
import proglog.course.Log;
import proglog.course.storage.TornWriteChecks;

/// Stage torn-write.
class Stage3cTest extends TornWriteChecks {

    @Override
    protected Log open(Path folder, int segmentBytes) throws IOException {
        return FileLog.open(folder, segmentBytes);
    }
}
