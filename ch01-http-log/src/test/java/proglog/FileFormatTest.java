package proglog;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;

final class FileFormatTest {

    @Test
    void isRecognizedByTheFirstBytes() throws IOException {
        ByteArrayOutputStream gzip = new ByteArrayOutputStream();
        new GZIPOutputStream(gzip).close();
        ByteArrayOutputStream zip = new ByteArrayOutputStream();
        try (ZipOutputStream out = new ZipOutputStream(zip)) {
            out.putNextEntry(new ZipEntry("orders.txt"));
        }

        assertThat(FileFormat.of(gzip.toByteArray()).map(FileFormat::description))
                .contains("a gzip file");
        assertThat(FileFormat.of(zip.toByteArray())).contains(FileFormat.ZIP);
        assertThat(FileFormat.of("PK is a word".getBytes(StandardCharsets.UTF_8))).isEmpty();
    }

    @Test
    void isPromisedByTheLastSuffixInAnyCase() {
        assertThat(FileFormat.ofName(Path.of("ORDERS.TAR.XZ"))).contains(FileFormat.XZ);
        assertThat(FileFormat.ofName(Path.of("orders.gz.txt"))).isEmpty();
    }

    @Test
    void namesACommandThatAShellAccepts() {
        assertThat(FileFormat.GZIP.reader(Optional.of(Path.of("a.gz")))).isEqualTo("gzip -dc a.gz");
        assertThat(FileFormat.GZIP.reader(Optional.of(Path.of("it's a.gz"))))
                .isEqualTo("gzip -dc 'it'\\''s a.gz'");
        assertThat(FileFormat.GZIP.reader(Optional.empty())).isEqualTo("gzip -dc <file>");
    }
}
