package proglog.grpc.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import proglog.OffsetRange;
import proglog.grpc.cli.OffsetPrinter.Format;

final class OffsetPrinterTest {

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();

    @Test
    void printsEachOffset() throws IOException {
        assertThat(printed(Format.offsets, LongStream.of(3, 4, 7))).containsExactly("3", "4", "7");
    }

    @Test
    void joinsAdjacentRanges() throws IOException {
        assertThat(printed(Format.ranges, LongStream.of(3, 4, 7, 8, 9)))
                .containsExactly("[3, 5)", "[7, 10)");
    }

    @Test
    void printsOnlyTheRangeOfManyOffsets() throws IOException {
        assertThat(printed(Format.brief, LongStream.range(0, 2)))
                .containsExactly("offset 0", "offset 1");
        assertThat(printed(Format.brief, LongStream.range(0, 100))).hasSize(100);
        assertThat(printed(Format.brief, LongStream.range(0, 5000)))
                .hasSize(101)
                .startsWith("offset 0", "offset 1")
                .endsWith("offsets [0, 5000)");
    }

    @Test
    void printsRangesLikeSingleOffsets() throws IOException {
        assertThat(ranges(Format.offsets)).containsExactly("3", "4", "7");
        assertThat(ranges(Format.ranges)).containsExactly("[3, 5)", "[7, 8)");
        assertThat(ranges(Format.brief)).containsExactly("offset 3", "offset 4", "offset 7");
        OffsetPrinter brief = new OffsetPrinter(Format.brief, out);
        brief.print(OptionalInt.empty(), new OffsetRange(0, 99));
        brief.print(OptionalInt.empty(), new OffsetRange(99, 5000));
        brief.end();
        assertThat(lines()).hasSize(101).contains("offset 99").endsWith("offsets [0, 5000)");
    }

    private List<String> ranges(Format format) throws IOException {
        OffsetPrinter printer = new OffsetPrinter(format, out);
        printer.print(OptionalInt.empty(), new OffsetRange(3, 5));
        printer.print(OptionalInt.empty(), new OffsetRange(7, 8));
        printer.end();
        List<String> printed = lines();
        out.reset();
        return printed;
    }

    @Test
    void keepsARangeForEachPartition() throws IOException {
        OffsetPrinter printer = new OffsetPrinter(Format.ranges, new BufferedOutputStream(out));

        printer.print(OptionalInt.of(2), new OffsetRange(0, 1));
        printer.print(OptionalInt.of(1), new OffsetRange(1, 5));
        printer.print(OptionalInt.of(2), new OffsetRange(1, 3));
        printer.end();

        assertThat(lines()).containsExactly("1 [1, 5)", "2 [0, 3)");
    }

    @Test
    void saysOnATerminalWhatTheNumbersAre() throws IOException {
        new OffsetPrinter(Format.brief, out).print(OptionalInt.of(2), new OffsetRange(7, 8));

        assertThat(lines()).containsExactly("partition 2, offset 7");
    }

    @Test
    void printsNothingWithoutOffsets() throws IOException {
        assertThat(printed(Format.ranges, LongStream.empty())).isEmpty();
        assertThat(printed(Format.none, LongStream.range(0, 5))).isEmpty();
    }

    private List<String> printed(Format format, LongStream offsets) throws IOException {
        OffsetPrinter printer = new OffsetPrinter(format, out);
        for (long offset : offsets.toArray()) {
            printer.print(OptionalInt.empty(), new OffsetRange(offset, offset + 1));
        }
        printer.end();
        List<String> printed = lines();
        out.reset();
        return printed;
    }

    private List<String> lines() {
        return out.toString(StandardCharsets.US_ASCII).lines().toList();
    }
}
