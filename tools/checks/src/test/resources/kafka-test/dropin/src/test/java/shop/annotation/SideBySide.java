package shop.annotation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;

@SpringJUnitConfig(Application.class)
@Execution(ExecutionMode.CONCURRENT)
abstract class SideBySide {

    private static final CyclicBarrier BOTH = new CyclicBarrier(2);

    @BeforeAll
    static void meet() throws Exception {
        BOTH.await(3, TimeUnit.MINUTES);
    }

    @Test
    void eachClassHasItsOwnBroker(@Autowired Application application) throws Exception {
        meet();

        assertEquals(0, application.send("orders"));
    }
}
