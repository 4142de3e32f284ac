package mylog.node;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.course.node.Image;

/// Stage container-test: your own test, on three containers of your image.
@Tag("external")
final class FailoverTest {

    @Test
    void everyAcknowledgedRecordSurvivesTheLeader(@TempDir Path certs) throws Exception {
        Image.requireDocker();
        throw new UnsupportedOperationException("stage container-test");
    }
}
