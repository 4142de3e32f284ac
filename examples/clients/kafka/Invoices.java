import java.io.FileReader;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Writes one invoice for each sale, however often it is killed and started again. */
public class Invoices {

    /** The argument is a file with the client's settings, such as bootstrap.servers. */
    public static void main(String[] args) throws Exception {
        Properties settings = new Properties();
        try (FileReader file = new FileReader(args[0])) {
            settings.load(file);
        }
        settings.put("transactional.id", "billing-1"); // each instance has its own
        settings.put("group.id", "invoicing");
        settings.put("isolation.level", "read_committed");
        settings.put("enable.auto.commit", "false");
        settings.put("auto.offset.reset", "earliest");

        var out = new StringSerializer();
        var in = new StringDeserializer();
        try (var producer = new KafkaProducer<>(settings, out, out);
                var consumer = new KafkaConsumer<>(settings, in, in)) {
            producer.initTransactions(); // aborts what the last run has left open
            consumer.subscribe(List.of("sales"));
            while (true) {
                var sales = consumer.poll(Duration.ofSeconds(1));
                if (sales.isEmpty()) {
                    continue;
                }
                producer.beginTransaction();
                for (var sale : sales) {
                    producer.send(new ProducerRecord<>("invoices", "invoice for " + sale.value()));
                }
                producer.sendOffsetsToTransaction(sales.nextOffsets(), consumer.groupMetadata());
                producer.commitTransaction();
                System.out.println("committed " + sales.count());
            }
        }
    }
}
