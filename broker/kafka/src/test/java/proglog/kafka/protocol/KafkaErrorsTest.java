package proglog.kafka.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import proglog.grpc.RejectedException;
import proglog.topics.catalogue.RejectionReason;

final class KafkaErrorsTest {

    @Test
    void eachReasonOfTheBrokerIsAnErrorOfKafka() {
        for (RejectionReason reason : RejectionReason.values()) {
            var rejection = new RejectedException(reason.name(), "rejected");

            assertThat(KafkaErrors.ofRejection(rejection).map(Errors::name))
                    .contains(reason.name());
        }
    }

    @Test
    void anotherFailureIsNoErrorOfKafka() {
        assertThat(KafkaErrors.ofRejection(new RejectedException("TOO_LATE", "late"))).isEmpty();
        assertThat(KafkaErrors.ofRejection(new IllegalArgumentException("wrong"))).isEmpty();
    }
}
