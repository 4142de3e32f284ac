package proglog.kafka.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import org.junit.jupiter.api.Test;
import proglog.Deadline;
import proglog.kafka.protocol.KafkaErrors;

final class RequestPartsTest {

    private final RequestParts parts = new RequestParts(KafkaErrors::ofPartition);
    private final List<ApiError> outcomes = new ArrayList<>();

    @Test
    void partsWaitTogetherAndEachHasItsOwnError() {
        var last = new CompletableFuture<Boolean>();
        List<ApiError> logged = new ArrayList<>();
        parts.add(() -> Deadline.after(Duration.ofMinutes(1)).await(last), outcomes::add);
        parts.add(Errors.POLICY_VIOLATION::maybeThrow, outcomes::add);
        parts.add(() -> last.complete(true), outcomes::add);

        KafkaErrors.reportTo(logged::add, parts::run);

        assertThat(outcomes)
                .map(ApiError::error)
                .containsExactly(Errors.NONE, Errors.POLICY_VIOLATION, Errors.NONE);
        assertThat(logged).containsExactly(outcomes.get(1));
    }

    @Test
    void secondStepsRunOnTheThreadOfTheConnectionAndMayFail() {
        List<Thread> threads = new ArrayList<>();
        parts.addInTwoSteps(() -> Errors.LEADER_NOT_AVAILABLE::maybeThrow, outcomes::add);
        parts.addInTwoSteps(() -> () -> threads.add(Thread.currentThread()), outcomes::add);

        parts.run();

        assertThat(threads).containsExactly(Thread.currentThread());
        assertThat(outcomes)
                .map(ApiError::error)
                .containsExactly(Errors.LEADER_NOT_AVAILABLE, Errors.NONE);
    }
}
