package proglog.torture.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

/// The end of a crew's threads.
final class CrewTest {

    @Test
    void reportsAClientThatDoesNotEnd() throws InterruptedException {
        FinishedRun run = new FinishedRun(new ArrayList<>());
        try (Crew crew = new Crew(run)) {
            crew.start("a stuck producer", new CountDownLatch(1)::await);

            crew.finish(Duration.ZERO);
        }

        assertThat(run.evidence())
                .singleElement()
                .asString()
                .startsWith("a stuck producer has not ended");
    }
}
