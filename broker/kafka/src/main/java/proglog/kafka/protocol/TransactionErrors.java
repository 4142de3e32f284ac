package proglog.kafka.protocol;

import org.apache.kafka.common.requests.ApiError;
import proglog.topics.v1.ProducerEpoch;

/// Turns the failures of [proglog.topics.Transactions] into Kafka's errors.
public final class TransactionErrors {

    private TransactionErrors() {}

    public static ProducerEpoch producer(long id, short epoch) {
        return ProducerEpoch.newBuilder().setId(id).setEpoch(epoch).build();
    }

    /// Runs `work` on the coordinator, and returns its error.
    public static ApiError of(Runnable work) {
        return KafkaErrors.ofGroup(() -> translating(work));
    }

    /// Runs `work`, and throws a rejection of the coordinator as an `ApiException`.
    public static void translating(Runnable work) {
        try {
            work.run();
        } catch (IllegalArgumentException rejection) {
            throw KafkaErrors.ofRejection(rejection)
                    .orElseThrow(() -> rejection)
                    .exception(rejection.getMessage());
        }
    }
}
