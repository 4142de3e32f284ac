package proglog.clients;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.common.utils.Utils;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.kafka.annotation.EnableKafka;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.config.ConcurrentKafkaListenerContainerFactory;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.core.ProducerFactory;
import org.springframework.kafka.transaction.KafkaTransactionManager;

/// A Spring application that ships each order in a transaction. Its arguments are
/// `client.properties`, and an order in whose transaction it stalls.
@EnableKafka
class Shipping {

    private static final Map<String, Object> SETTINGS = new HashMap<>();
    private static final String STALLS_AT = "shipping.stalls.at";

    private final KafkaTemplate<String, String> template;

    Shipping(ProducerFactory<String, String> producers) {
        template = new KafkaTemplate<>(producers);
    }

    static void main(String[] args) throws IOException {
        SETTINGS.putAll(Utils.propsToStringMap(Utils.loadProps(args[0])));
        System.setProperty(STALLS_AT, args[1]);
        new AnnotationConfigApplicationContext(Shipping.class).registerShutdownHook();
    }

    @Bean
    static ProducerFactory<String, String> producers() {
        var factory =
                new DefaultKafkaProducerFactory<>(
                        SETTINGS, new StringSerializer(), new StringSerializer());
        factory.setTransactionIdPrefix("shipping-");
        return factory;
    }

    @Bean
    static ConcurrentKafkaListenerContainerFactory<String, String> kafkaListenerContainerFactory(
            ProducerFactory<String, String> producers) {
        var factory = new ConcurrentKafkaListenerContainerFactory<String, String>();
        factory.setConsumerFactory(
                new DefaultKafkaConsumerFactory<>(
                        SETTINGS, new StringDeserializer(), new StringDeserializer()));
        factory.getContainerProperties()
                .setKafkaAwareTransactionManager(new KafkaTransactionManager<>(producers));
        return factory;
    }

    @KafkaListener(
            id = "shipping",
            topics = "orders",
            properties = {"auto.offset.reset=earliest", "session.timeout.ms=10000"})
    void ship(String order) throws InterruptedException {
        var sent = template.send("shipped", order);
        if (order.equals(System.getProperty(STALLS_AT))) {
            sent.join();
            IO.println("stalls");
            new CountDownLatch(1).await();
        }
    }
}
