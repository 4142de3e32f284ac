package shop;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;

@SpringBootConfiguration
@EnableAutoConfiguration
public class Shop {

    private final BlockingQueue<String> billed = new LinkedBlockingQueue<>();

    @Autowired private KafkaTemplate<String, String> kafka;

    @KafkaListener(topics = "orders", groupId = "billing", properties = "auto.offset.reset=earliest")
    void bill(String order) {
        billed.add(order);
    }

    /** Orders {@code item}, and returns what is billed next. */
    public String order(String item) throws Exception {
        kafka.send("orders", item).get();
        return billed.poll(30, TimeUnit.SECONDS);
    }
}
