package proglog.cli.local;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import proglog.cli.terminal.NodeFormats;

final class NodeFormatsTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    3 | 3 | format 3
                    2 | 2 | format 2, held back by b, c; the newest node reads format 3
                    2 | 0 | format 0, held back by c; the newest node reads format 3
                    3 | -1 | format 3 or lower; not reported by c
                    2 | -1 | format 2 or lower, held back by b; the newest node reads format 3; not reported by c
                    """)
    void isTheLowestFormatOfAllNodes(int ofB, int ofC, String line) {
        NodeMetrics metrics =
                NodeMetrics.parse(
                        """
                        proglog_logs_format{proglog_node="a"} 3.0
                        proglog_logs_format{proglog_node="b"} %s.0
                        proglog_logs_format{proglog_node="c"} %s.0
                        """
                                .formatted(ofB, ofC));

        assertThat(new NodeFormats(metrics.formats()).line()).isEqualTo(line);
    }

    @Test
    void isUnknownBeforeANodeReportsIt() {
        NodeMetrics none = NodeMetrics.parse("proglog_logs_copies 0.0");

        assertThat(new NodeFormats(none.formats()).line())
                .isEqualTo("no node has reported its format");
    }
}
