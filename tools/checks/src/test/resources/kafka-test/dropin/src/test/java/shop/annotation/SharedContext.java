package shop.annotation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.kafka.test.context.EmbeddedKafka;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;

@SpringJUnitConfig(Application.class)
@EmbeddedKafka(topics = "shared")
abstract class SharedContext {

    private static final AtomicLong SENT = new AtomicLong();

    @Test
    void classesOfOneContextShareItsBroker(@Autowired Application application) throws Exception {
        assertEquals(SENT.getAndIncrement(), application.send("shared"));
    }
}
