package proglog.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;

final class StandardOutputTest {

    @Test
    void reportsOutputThatWasLost() throws IOException {
        PrintWriter out = new PrintWriter(new StringWriter());
        out.print("written");
        StandardOutput.requireWritten(out);

        out.close();
        out.print("lost");

        assertThatIOException()
                .isThrownBy(() -> StandardOutput.requireWritten(out))
                .withMessage("the output cannot be written");
    }

    @Test
    void tellsAReaderThatHasLeftFromAFullDisk() {
        assertThat(StandardOutput.isClosedPipe(new IOException("Broken pipe"))).isTrue();
        assertThat(StandardOutput.isClosedPipe(new IOException("No space left on device")))
                .isFalse();
    }
}
