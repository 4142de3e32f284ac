package shop.annotation;

import static org.junit.Assert.assertEquals;

import org.junit.Test;
import org.junit.runner.RunWith;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.kafka.test.context.EmbeddedKafka;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.junit4.SpringRunner;

@RunWith(SpringRunner.class)
@ContextConfiguration(classes = Application.class)
@EmbeddedKafka(partitions = 5)
public class SpringRunnerTest {

    @Autowired Application application;

    @Test
    public void junit4HasTheBrokerToo() {
        assertEquals(5, application.partitions("orders"));
    }
}
