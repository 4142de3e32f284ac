package proglog.torture;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.common.requests.ProduceRequest;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;

/// A connection to a node's Kafka port, for what Kafka's clients never do. For one thread only, but
/// any may close it.
final class KafkaSocket implements AutoCloseable {

    private static final int TIMEOUT_MILLIS = 20_000;
    private static final int WINDOW_BYTES = 4096; // so that unread responses stay in the node
    private static final int FETCH_BYTES = 4 << 20;
    private static final short FETCH_VERSION = 12; // the last that names topics
    private static final short PRODUCE_VERSION = 9;
    private static final short LIST_OFFSETS_VERSION = 7;

    private final Socket plain;
    private final SSLSocket secure;

    private KafkaSocket(Socket plain, SSLSocket secure) {
        this.plain = plain;
        this.secure = secure;
    }

    /// The certificates of a client with these `settings`.
    static SSLContext tls(Map<String, Object> settings) {
        try (var factory = new DefaultSslEngineFactory()) {
            factory.configure(new AdminClientConfig(settings).values());
            return factory.sslContext();
        }
    }

    static KafkaSocket connect(TortureNode node, SSLContext tls) throws IOException {
        Socket plain = new Socket();
        try {
            plain.setReceiveBufferSize(WINDOW_BYTES);
            plain.setSoTimeout(TIMEOUT_MILLIS);
            plain.connect(new InetSocketAddress(node.host(), KafkaClients.PORT), TIMEOUT_MILLIS);
            SSLSocket secure =
                    (SSLSocket)
                            tls.getSocketFactory()
                                    .createSocket(plain, node.host(), KafkaClients.PORT, true);
            secure.startHandshake();
            return new KafkaSocket(plain, secure);
        } catch (IOException failure) {
            plain.close();
            throw failure;
        }
    }

    /// A request for as much as possible of the first partition of `topic`.
    static FetchRequest fetch(String topic) {
        return fetch(topic, Map.of(0, 0L));
    }

    /// The same for each partition in `from`, from its offset there.
    static FetchRequest fetch(String topic, Map<Integer, Long> from) {
        var asked = new FetchRequestData.FetchTopic().setTopic(topic);
        from.forEach((partition, offset) ->
                asked.partitions()
                        .add(
                                new FetchRequestData.FetchPartition()
                                        .setPartition(partition)
                                        .setFetchOffset(offset)
                                        .setPartitionMaxBytes(FETCH_BYTES)));
        return new FetchRequest(
                new FetchRequestData().setMaxBytes(FETCH_BYTES).setTopics(List.of(asked)),
                FETCH_VERSION);
    }

    /// A request for the end offsets of `partitions`.
    static ListOffsetsRequest listEnds(String topic, Collection<Integer> partitions) {
        var asked = new ListOffsetsRequestData.ListOffsetsTopic().setName(topic);
        for (int partition : partitions) {
            asked.partitions()
                    .add(
                            new ListOffsetsRequestData.ListOffsetsPartition()
                                    .setPartitionIndex(partition)
                                    .setTimestamp(ListOffsetsRequest.LATEST_TIMESTAMP));
        }
        return ListOffsetsRequest.Builder.forConsumer(false, IsolationLevel.READ_UNCOMMITTED)
                .setTargetTimes(List.of(asked))
                .build(LIST_OFFSETS_VERSION);
    }

    /// A request to append the number 0 to the first partition of `topic`.
    static ProduceRequest produce(String topic) {
        return produce(topic, List.of(0), Duration.ofMillis(TIMEOUT_MILLIS));
    }

    /// The same for each of `partitions`, with the `timeout` for the node's response.
    static ProduceRequest produce(String topic, List<Integer> partitions, Duration timeout) {
        return produce(
                topic, partitions.stream().collect(Collectors.toMap(one -> one, _ -> 0L)), timeout);
    }

    /// The same with a number of its own for each partition.
    static ProduceRequest produce(String topic, Map<Integer, Long> numbers, Duration timeout) {
        var appends =
                numbers.entrySet().stream()
                        .map(number ->
                                new ProduceRequestData.PartitionProduceData()
                                        .setIndex(number.getKey())
                                        .setRecords(batchOf(number.getValue())))
                        .toList();
        var data =
                new ProduceRequestData().setAcks((short) -1).setTimeoutMs((int) timeout.toMillis());
        data.topicData()
                .add(
                        new ProduceRequestData.TopicProduceData()
                                .setName(topic)
                                .setPartitionData(appends));
        return new ProduceRequest(data, PRODUCE_VERSION);
    }

    private static MemoryRecords batchOf(long number) {
        byte[] value = ByteBuffer.allocate(Long.BYTES).putLong(number).array();
        return MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(value));
    }

    /// Sends the beginning of a request to produce `length` bytes, and `sent` more bytes of it.
    void announce(int length, int sent) throws IOException {
        ByteBuffer start = ByteBuffer.allocate(Integer.BYTES + Short.BYTES + sent);
        secure.getOutputStream().write(start.putInt(length).putShort(ApiKeys.PRODUCE.id).array());
    }

    /// Sends `request`, and does not read its response.
    void send(AbstractRequest request) throws IOException {
        ByteBuffer bytes = request.serializeWithHeader(header(request));
        ByteBuffer frame = ByteBuffer.allocate(Integer.BYTES + bytes.remaining());
        secure.getOutputStream().write(frame.putInt(bytes.remaining()).put(bytes).array());
    }

    AbstractResponse call(AbstractRequest request) throws IOException {
        send(request);
        DataInputStream in = new DataInputStream(secure.getInputStream());
        byte[] response = new byte[in.readInt()];
        in.readFully(response);
        return AbstractResponse.parseResponse(ByteBuffer.wrap(response), header(request));
    }

    private static RequestHeader header(AbstractRequest request) {
        return new RequestHeader(request.apiKey(), request.version(), "torture", 1);
    }

    // Closing TLS would wait for a write that the node does not read.
    @Override
    public void close() throws IOException {
        plain.close();
    }
}
