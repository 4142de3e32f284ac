package proglog.grpc.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.IntSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import proglog.Bytes;

final class LineReaderTest {

    private static final long SEED = 7;
    private static final Bytes LINE_FEED = Bytes.utf8("\n");

    @ParameterizedTest
    @CsvSource({
        "'',''",
        "one,one",
        "'one\n',one",
        "'\n\n','|'",
        "'one\r\n\ntwo','one\r||two'",
        "'ä\nö\n','ä|ö'",
    })
    void endsAtEachLineFeed(String text, String lines) throws IOException {
        InputStream in = new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));

        String found = String.join("|", read(in).stream().map(Bytes::toUtf8).toList());

        assertThat(found).isEqualTo(lines);
    }

    @Test
    void splitsInputOfAnyChunkSize() throws IOException {
        byte[] text = new byte[5_000_000];
        Random random = new Random(SEED);
        for (int i = 0; i < text.length; i++) {
            // Some lines are longer than a block.
            boolean ends = random.nextInt(i < 3_000_000 ? 100 : 1_500_000) == 0;
            text[i] = ends ? (byte) '\n' : (byte) random.nextInt();
        }
        text[text.length - 1] = '\n';

        List<Bytes> lines = read(new Dribbling(text, () -> 1 + random.nextInt(70_000)));

        byte[] joined = new byte[text.length];
        int at = 0;
        for (Bytes line : lines) {
            line.copyTo(joined, at);
            at += line.length();
            joined[at++] = '\n';
        }
        assertThat(at).as("seed %s", SEED).isEqualTo(text.length);
        assertThat(Arrays.equals(joined, text)).as("seed %s", SEED).isTrue();
    }

    @Test
    void takesALineOfTheLimitAndKeepsLaterBatchesSmall() throws IOException {
        String text = "x".repeat(LineReader.LONGEST) + ("\n" + "y".repeat(60_000)).repeat(40);
        LineReader lines =
                new LineReader(
                        new ByteArrayInputStream(text.getBytes(StandardCharsets.US_ASCII)),
                        LINE_FEED,
                        LineReader.LONGEST);

        assertThat(lines.next()).extracting(Bytes::length).containsExactly(LineReader.LONGEST);
        assertThat(lines.next()).hasSizeBetween(1, 18);
    }

    // Otherwise typed lines would wait until a block is full.
    @Test
    void returnsCompleteLinesWithoutWaiting() throws IOException {
        InputStream in =
                new SequenceInputStream(
                        Collections.enumeration(
                                Stream.of("one\ntwo\nth", "ree\nfour")
                                        .map(text -> text.getBytes(StandardCharsets.UTF_8))
                                        .map(ByteArrayInputStream::new)
                                        .toList()));
        LineReader lines = new LineReader(in, LINE_FEED, LineReader.LONGEST);

        assertThat(lines.next()).extracting(Bytes::toUtf8).containsExactly("one", "two");
        assertThat(lines.next()).extracting(Bytes::toUtf8).containsExactly("three");
        assertThat(lines.next()).extracting(Bytes::toUtf8).containsExactly("four");
        assertThat(lines.next()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "'a\0b\n\0','\0','a|b\n'",
        "'one\r\ntwo\r\r\nthree\r','\r\n','one|two\r|three\r'",
        "'----a---b--','---','|-a|b--'"
    })
    void endsAtAnotherDelimiter(String text, String delimiter, String lines) throws IOException {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        List<String> found = new ArrayList<>();
        // A byte at a time: the delimiter arrives in parts.
        LineReader reader =
                new LineReader(
                        new Dribbling(bytes, () -> 1), Bytes.utf8(delimiter), LineReader.LONGEST);
        for (List<Bytes> next = reader.next(); !next.isEmpty(); next = reader.next()) {
            next.forEach(line -> found.add(line.toUtf8()));
        }

        assertThat(String.join("|", found)).isEqualTo(lines);
    }

    @Test
    void limitsTheLinesReturnedAtOnce() throws IOException {
        String longer = "x".repeat(70_000);
        String text = "a\n" + longer + "\nb\nc\n" + "\n".repeat(25_000);
        LineReader lines =
                new LineReader(
                        new ByteArrayInputStream(text.getBytes(StandardCharsets.US_ASCII)),
                        LINE_FEED,
                        LineReader.LONGEST);

        assertThat(lines.next()).containsExactly(Bytes.utf8("a"));
        assertThat(lines.next()).containsExactly(Bytes.utf8(longer));
        assertThat(lines.next()).hasSize(10_000).startsWith(Bytes.utf8("b"), Bytes.utf8("c"));
        assertThat(lines.next()).hasSize(10_000);
        assertThat(lines.next()).hasSize(5_002);
        assertThat(lines.next()).isEmpty();
    }

    private static List<Bytes> read(InputStream in) throws IOException {
        LineReader lines = new LineReader(in, LINE_FEED, LineReader.LONGEST);
        List<Bytes> found = new ArrayList<>();
        for (List<Bytes> next = lines.next(); !next.isEmpty(); next = lines.next()) {
            found.addAll(next);
        }
        return found;
    }

    /// Returns fewer bytes than requested, like a pipe.
    private static final class Dribbling extends InputStream {

        private final ByteArrayInputStream all;
        private final IntSupplier most;

        Dribbling(byte[] all, IntSupplier most) {
            this.all = new ByteArrayInputStream(all);
            this.most = most;
        }

        @Override
        public int read() {
            return all.read();
        }

        @Override
        public int read(byte[] into, int at, int max) {
            return all.read(into, at, Math.min(max, most.getAsInt()));
        }
    }
}
