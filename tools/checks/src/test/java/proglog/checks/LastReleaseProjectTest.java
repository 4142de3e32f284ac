package proglog.checks;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A reader's project of the last release stays green with today's checks of the stages.
@Tag("slow")
@Tag("external")
@Tag("minutes")
final class LastReleaseProjectTest {

    @Test
    void theModelAnswersPassTheirStages(@TempDir Path folder, @TempDir Path classes)
            throws IOException, InterruptedException {
        ReleasedProgram.ANSWERS.test(LastRelease.unpack(folder), classes);
    }
}
