package proglog.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import proglog.Bytes;
import proglog.InMemoryLog;
import proglog.LogCursor;
import proglog.LogRecord;
import proglog.grpc.cli.ConsumeOptions;
import proglog.grpc.cli.ShownRecord;

/// Each format of `consume` tells a null from an empty key, value or header value.
final class NullValuesTest {

    @Test
    void inText() throws Exception {
        assertThat(printed()).containsExactly("NULL", "");
        assertThat(printed("-f", "%k|%K|%s|%S|%h\\n"))
                .containsExactly("|-1|NULL|-1|a=NULL", "|0||0|a=");
        assertThat(printed("--null", "~", "-f", "%k|%s|%h\\n")).containsExactly("~|~|a=~", "||a=");
    }

    @Test
    void inJson() throws Exception {
        assertThat(printed("--output", "json"))
                .map(NullValuesTest::afterTheTime)
                .containsExactly(
                        "'headers':[{'name':'a','value':null}],'value':null}",
                        "'key':'','headers':[{'name':'a','value':''}],'value':''}");
        assertThat(printed("-J"))
                .map(NullValuesTest::afterTheTime)
                .containsExactly(
                        "'headers':[{'name':'a','text':null}],'text':null}",
                        "'key':'','headers':[{'name':'a','text':''}],'text':''}");
    }

    private static String afterTheTime(String json) {
        return json.replaceFirst(".*Z\",", "").replace('"', '\'');
    }

    /// The lines for a record in which all is null, and one in which all is empty.
    private static List<String> printed(String... arguments) throws Exception {
        ConsumeOptions options = CommandLine.populateCommand(new ConsumeOptions(), arguments);
        options.showAs(record -> {
            Bytes all = record.offset() == 0 ? Bytes.NULL : Bytes.EMPTY;
            return new ShownRecord(
                    new LogRecord(record.offset(), record.appendedAt(), all),
                    Optional.of(all).filter(key -> !key.isNull()),
                    List.of(Map.entry("a", all)));
        });
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (InMemoryLog log = new InMemoryLog()) {
            var _ = log.append(List.of(Bytes.EMPTY, Bytes.EMPTY));
            try (LogCursor cursor = log.follow(0)) {
                options.print(cursor, 0, log.offsets(), out, () -> {});
            }
        }
        return out.toString(StandardCharsets.UTF_8).lines().toList();
    }
}
