package proglog.kafka;

import java.util.List;
import org.apache.kafka.common.Uuid;
import proglog.named.v1.LogState;

/// The ids by which Kafka's protocol tells topics of the same name apart.
final class TopicIds {

    private TopicIds() {}

    /// The id of the topic with these partitions.
    static Uuid of(List<LogState> partitions) {
        return new Uuid(partitions.getFirst().getId(), partitions.getFirst().getCreatedMillis());
    }
}
