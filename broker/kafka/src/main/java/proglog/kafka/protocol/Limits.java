package proglog.kafka.protocol;

import java.time.Duration;

/// What a client may ask of the port. `docs/reference/limits.md` and
/// `docs/development/internal-limits.md` name them, too.
public final class Limits {

    public static final int CONNECTIONS = 2000;
    public static final int CONNECTIONS_OF_A_HOST = 1000;

    /// Of the connections that have yet to log in, which have slots of their own.
    public static final int NEW_CONNECTIONS = 1000;

    public static final int NEW_CONNECTIONS_OF_A_HOST = 500;

    /// Of a request before the log-in.
    public static final int LOGIN_BYTES = 4096;

    public static final Duration FAILED_LOGIN_DELAY = Duration.ofMillis(500);

    /// For so long after a wrong password, the successful log-ins of its host have that delay, too.
    public static final Duration SUSPICION = Duration.ofSeconds(5);

    public static final int SUSPECTED_HOSTS = 10_000;

    public static final int HASHING_THREADS =
            Math.max(1, Runtime.getRuntime().availableProcessors() / 4);

    /// Kafka's `connections.max.idle.ms`, which is its only limit on a wait for a client: for a
    /// handshake, for the next byte of a log-in or a request, and for a response to be read.
    public static final Duration IDLE = Duration.ofMinutes(10);

    /// For so long a client may keep memory without progress, even if others wait for it.
    public static final Duration GRACE = Duration.ofMillis(500);

    /// For a majority or a leader; the default timeout of a client's request.
    public static final Duration PATIENCE = Duration.ofSeconds(30);

    /// Kafka's `socket.request.max.bytes` if the heap allows it, and always room for the largest
    /// batch.
    static final int PRODUCE_BYTES =
            Math.clamp(Runtime.getRuntime().maxMemory() / 8, 17 << 20, 100 << 20);

    static final int OTHER_REQUEST_BYTES = 1 << 20;
    static final int FIELDS_OF_A_REQUEST = 100_000;

    /// The limit of a batch on the wire.
    public static final int BATCH_BYTES = 16 << 20;

    public static final int FETCH_BYTES = 4 << 20;

    /// Of a response to DescribeTopicPartitions; Kafka's `max.request.partition.size.limit`.
    public static final int PAGE_PARTITIONS = 2000;

    /// Of all fetch sessions together.
    public static final int SESSION_PARTITIONS =
            Math.clamp(Runtime.getRuntime().maxMemory() >> 14, 1, 1 << 20);

    /// A request or a response up to this size needs no budget: a heartbeat must not wait.
    public static final int FREE_BYTES = 4096;

    /// Each for requests, their records, and responses, on all connections.
    public static final long BUDGET_BYTES =
            Math.min(Runtime.getRuntime().maxMemory() / 10, 64L << 20);

    /// Of all stored consumer groups. `GroupRoom` shares it, and the next one.
    public static final long GROUPS_BYTES = 64 << 20;

    /// Of the members of all consumer groups.
    public static final long MEMBERS_BYTES = 48 << 20;

    public static final long GROUP_BYTES = 2 << 20;
    public static final int GROUP_NAME_CHARACTERS = 255;

    /// Each partition of an open transaction holds its id. Streams adds about 40 characters to an
    /// application's id, which may be almost as long as a topic's name.
    public static final int TRANSACTIONAL_ID_CHARACTERS = 1024;

    public static final int COMMIT_METADATA_CHARACTERS = 4096;

    /// Of a regular expression, with its counted repetitions written out.
    static final int PATTERN_CHARACTERS = 20_000;

    private Limits() {}
}
