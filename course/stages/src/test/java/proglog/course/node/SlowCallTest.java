package proglog.course.node;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

final class SlowCallTest {

    private final CompletableFuture<Void> due = new CompletableFuture<>();
    private final CompletableFuture<Void> call = SlowCall.of(due, Duration.ofSeconds(5), due);

    @Test
    void aShorterWaitEndsBeforeTheCall() {
        assertThatThrownBy(() -> call.copy().orTimeout(2, SECONDS).join())
                .hasCauseInstanceOf(TimeoutException.class);
        call.copy().completeOnTimeout(null, 2, SECONDS).join();
        assertThatThrownBy(() -> call.get(2, SECONDS)).isInstanceOf(TimeoutException.class);

        assertThat(due).isNotDone();
    }

    @Test
    void aLongerWaitEndsTheCallAtOnce() {
        assertThat(call.copy().orTimeout(6, SECONDS)).isCompleted();
    }
}
