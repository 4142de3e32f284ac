package proglog.torture.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

/// The end of a crew's threads.
final class CrewTest {

    private record Violations(List<String> evidence) implements Harness {
        @Override
        public long now() {
            return 0;
        }

        @Override
        public boolean isOver() {
            return true;
        }

        @Override
        public List<Period> workingPeriods() {
            return List.of();
        }

        @Override
        public void note(String event) {}

        @Override
        public void count(String figure) {}

        @Override
        public void raise(String figure, long value) {}

        @Override
        public void violated(String promise, String found) {
            evidence.add(found);
        }
    }

    @Test
    void reportsAClientThatDoesNotEnd() throws InterruptedException {
        Violations violations = new Violations(new ArrayList<>());
        try (Crew crew = new Crew(violations)) {
            crew.start("a stuck producer", new CountDownLatch(1)::await);

            crew.finish(Duration.ZERO);
        }

        assertThat(violations.evidence())
                .singleElement()
                .asString()
                .startsWith("a stuck producer has not ended");
    }
}
