package proglog.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import proglog.Bytes;
import proglog.ProducerSequence;
import proglog.loadbalance.Message;
import proglog.loadbalance.Topic;

final class ProduceFormTest {

    private static ProduceForm parse(String json, int partitions) {
        return ProduceForm.parse(
                Bytes.utf8(json.replace('\'', '"')), partitions, ProducerSequence.NONE);
    }

    @Test
    void takesTextHexAndNull() {
        String json =
                "{'value':{'hex':'61 62'},'headers':[{'name':'h','value':null}],'partition':2}";

        assertThat(parse(json, 3))
                .isEqualTo(new ProduceForm(2, Message.of("ab").withHeader("h", Bytes.NULL)));
    }

    @Test
    void aKeyChoosesThePartitionAsInKafka() {
        int partition = Topic.partitionOf(Bytes.utf8("k"), 1000);

        assertThat(parse("{'key':'k','value':null}", 1000))
                .isEqualTo(new ProduceForm(partition, Message.of(Bytes.NULL).withKey("k")));
    }

    @Test
    void withoutAKeyRecordsAreSpread() {
        assertThat(Stream.generate(() -> parse("{'key':null,'value':''}", 2)).limit(100))
                .map(ProduceForm::partition)
                .containsOnly(0, 1);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    {'value':'a','other':1}              | the body must be a JSON object
                    {}                                   | the value must be a string
                    {'value':{'hex':'f'}}                | the value must be pairs
                    {'value':'a','key':7}                | the key must be a string
                    {'value':'a','headers':{}}           | headers must be an array
                    {'value':'a','headers':[{'name':1}]} | headers must be an array
                    {'value':'a','partition':3}          | partition must be a number from 0 to 2
                    """)
    void explainsAMistake(String json, String reason) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> parse(json, 3))
                .withMessageStartingWith(reason);
    }
}
