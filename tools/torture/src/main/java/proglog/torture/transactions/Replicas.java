package proglog.torture.transactions;

import java.util.List;
import java.util.function.ObjLongConsumer;
import org.apache.kafka.common.TopicPartition;

/// Reads a chosen node's replica, which Kafka's consumers cannot do. For many threads.
public interface Replicas {

    /// The numbers of the nodes.
    List<Integer> nodes();

    /// Passes the value and the offset of each committed record on `node` to `reader`, from offset
    /// 0 on. Returns false if the node has failed the read, perhaps after some records.
    boolean scan(int node, TopicPartition partition, ObjLongConsumer<String> reader);
}
