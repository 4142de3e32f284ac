package proglog.cli.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import proglog.Bytes;
import proglog.loadbalance.Message;

final class JsonMessagesTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    hello                                | invalid JSON
                    {"text":"a"} {"text":"b"}            | one object on each line
                    {"text":"a","text":"b"}              | invalid JSON
                    [{"text":"a"}]                       | must be a JSON object
                    [                                    | jq -c '.[]' does
                    {"key":"a"}                          | needs "text" or "base64"
                    {"key":"YQ==","value":"YQ=="}        | no field "value"
                    {"key":7,"text":"a"}                 | "key" must be a string
                    {"text":"a","base64":"YQ=="}         | use either
                    {"base64":"!"}                       | not valid base64
                    {"text":"a","partition":-1}          | "partition" must be
                    {"text":"a","partition":"1"}         | "partition" must be
                    {"text":"a","timestamp":1.5}         | "timestamp" must be
                    {"text":"a","appendedAt":"today"}    | "appendedAt" must be
                    {"text":"\\ud800"}                   | unpaired surrogate
                    {"text":"a","headers":{"a":"b"}}     | must be an array
                    {"text":"a","headers":[{"text":""}]} | "name" must be a string
                    """)
    void rejectsWhatItWouldHaveToGuess(String line, String reason) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> JsonMessages.parse(Bytes.utf8(line)))
                .withMessageContaining(reason);
    }

    @Test
    void rejectsAnotherEncoding() {
        Bytes latin = Bytes.wrap("{\"text\":\"Grüße\"}".getBytes(StandardCharsets.ISO_8859_1));

        assertThatIllegalArgumentException()
                .isThrownBy(() -> JsonMessages.parse(latin))
                .withMessageContaining("UTF-8");
    }

    @Test
    void readsTextBase64AndNull() {
        String line =
                "\uFEFF{\"offset\":7,\"keyBase64\":\"aw==\",\"text\":\"v\","
                        + "\"headers\":[{\"name\":\"h\",\"text\":null}]}";

        assertThat(JsonMessages.parse(Bytes.utf8(line)))
                .contains(InputRecord.of(Message.of("v").withKey("k").withHeader("h", Bytes.NULL)));
    }

    @Test
    void saysHowToRepairTheInput() {
        Map.of(
                        "[\0{\0", "save it as UTF-8",
                        "{}\r{}", "add -D '\\r'",
                        "7", "as consume -J prints it",
                        "{\"text\":\"\",\"headers\":[{\"key\":\"\"}]}", "name, text, base64")
                .forEach((line, advice) ->
                        assertThatThrownBy(() -> JsonMessages.parse(Bytes.utf8(line)))
                                .hasMessageEndingWith(advice));
    }
}
