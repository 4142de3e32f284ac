package proglog.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import proglog.grpc.cli.ConsumeOptions;

final class CommandLinesTest {

    @ParameterizedTest
    @CsvSource({
        "--fol, true",
        "--folow=true, true",
        "--foolow, true",
        "--foxlw, false",
        "--followings, false",
        "--foreground, false"
    })
    void suggestsAnOptionOnlyForASimilarWord(String typed, boolean suggests) {
        StringWriter complaint = new StringWriter();
        CommandLine line = CommandLines.standard(new CommandLine(new ConsumeOptions()));

        assertThat(line.setErr(new PrintWriter(complaint, true)).execute(typed)).isEqualTo(2);

        assertThat(complaint.toString()).contains(typed);
        assertThat(complaint.toString().contains("Possible solutions")).isEqualTo(suggests);
    }
}
