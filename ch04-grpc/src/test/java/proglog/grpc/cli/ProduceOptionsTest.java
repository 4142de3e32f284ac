package proglog.grpc.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import proglog.Bytes;

/// How `produce` reads its files.
final class ProduceOptionsTest {

    private final List<Bytes> sent = new ArrayList<>();

    @Test
    void addsUpTheSizesOfTheFiles(@TempDir Path directory) throws IOException {
        String file = Files.writeString(directory.resolve("a"), "abc").toString();

        assertThat(options(file, "-", file).size()).isEqualTo(6);
    }

    @ParameterizedTest
    @CsvSource({"--whole, true, 2", "--whole, false, 1", "-D;, true, 2", "-D;, false, 1"})
    void readsTheNextFileOnlyWhileTheSenderWantsMore(
            String option, boolean wantsMore, int records, @TempDir Path directory)
            throws Exception {
        String file = Files.writeString(directory.resolve("a"), "k,v").toString();
        ProduceOptions options = options(option, file, file);
        options.expectKeys(Bytes.utf8(","));

        options.sendLines(InputStream.nullInputStream(), lines -> sent.addAll(lines) && wantsMore);

        assertThat(sent).hasSize(records).containsOnly(Bytes.utf8("k,v"));
    }

    @Test
    void takesAWholeInputOfTheLimit() throws Exception {
        InputStream in = new ByteArrayInputStream(new byte[LineReader.LONGEST]);

        options("--whole").sendLines(in, sent::addAll);

        assertThat(sent).extracting(Bytes::length).containsExactly(LineReader.LONGEST);
    }

    @Test
    void takesALineOfJsonThatIsLongerThanAValue() throws Exception {
        ProduceOptions options = options();
        options.expectJson();

        options.sendLines(new ByteArrayInputStream(new byte[LineReader.LONGEST + 1]), sent::addAll);

        assertThat(sent).extracting(Bytes::length).containsExactly(LineReader.LONGEST + 1);
    }

    private static ProduceOptions options(String... words) {
        return CommandLine.populateCommand(new ProduceOptions(), words);
    }
}
