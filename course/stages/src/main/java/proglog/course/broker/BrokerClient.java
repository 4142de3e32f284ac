package proglog.course.broker;

import java.util.List;
import java.util.function.Consumer;

/// What a program can ask of the broker. Each method retries until it has a response, or the host
/// ends the program. For one program only.
public interface BrokerClient {

    /// Returns when the record is stored at the end of its key's partition.
    void send(String topic, String key, String value);

    /// At most [Broker#PAGE_ITEMS] records of the log `partition`, from `offset` on.
    Page read(String partition, long offset);

    /// Adds a topic of `count` partitions to the catalogue, unless the topic exists.
    void create(String topic, int count);

    /// Tells the catalogue that `partition` belongs on `nodes`.
    void move(String partition, List<String> nodes);

    /// The committed position, or 0.
    long position(String group, String partition);

    /// Handles one page from the committed position on, and commits the position after it.
    void consume(String group, String partition, Delivery delivery, Consumer<Item> handler);

    /// Makes or keeps this client a member of `group`, and returns what it owns of `topic`.
    Assignment heartbeat(String group, String topic);

    /// Commits a position. Returns false if the generation of `assignment` is over.
    boolean commit(Assignment assignment, String partition, long offset);

    /// Sends a heartbeat, and handles one page of each partition that it owns, at least once.
    void poll(String group, String topic, Consumer<Item> handler);

    /// A producer of transactions, which fences the earlier producers of this name.
    Producer producer(String name);
}
