package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.Properties;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.kafkatest.Fault;
import proglog.kafkatest.TestBroker;
import proglog.kafkatest.WithTestBroker;

@WithTestBroker(topics = {"orders", "invoices"})
class StreamsTest {

    @Test
    void billsAnOrderWhoseCommitIsNotAcknowledged(TestBroker broker, @TempDir Path state) throws Exception {
        BlockingQueue<Object> billed = new LinkedBlockingQueue<>();
        StreamsBuilder shop = new StreamsBuilder();
        shop.stream("orders").to("invoices");
        shop.stream("invoices").foreach((key, invoice) -> billed.add(invoice));
        Properties settings = new Properties();
        settings.put("bootstrap.servers", broker.bootstrapServers());
        settings.put("application.id", "billing");
        settings.put("processing.guarantee", "exactly_once_v2");
        settings.put("state.dir", state.toString());
        settings.put("default.key.serde", Serdes.StringSerde.class);
        settings.put("default.value.serde", Serdes.StringSerde.class);
        Fault lost = broker.on("EndTxn").loseResponse();

        try (KafkaStreams streams = new KafkaStreams(shop.build(), settings);
                Writer writer = new Writer(broker.bootstrapServers())) {
            streams.start();
            writer.write("orders", "pen");

            assertEquals("pen", billed.poll(60, TimeUnit.SECONDS));
            assertEquals(1, lost.hits());
        }
    }
}
