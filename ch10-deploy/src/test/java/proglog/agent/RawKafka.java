package proglog.agent;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.stream.IntStream;
import javax.net.ssl.SSLException;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.InitProducerIdResponse;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.MetadataResponse;
import org.apache.kafka.common.requests.ProduceResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
import org.jspecify.annotations.Nullable;

/// Sends single requests of Kafka's protocol, as no client would. For one thread only.
public final class RawKafka implements Closeable {

    private static final short PRODUCE_VERSION = 9;

    private final Socket socket;
    private final String clientId;
    private final Deque<RequestHeader> sent = new ArrayDeque<>();

    RawKafka(Socket socket) throws IOException {
        this(socket, "raw");
    }

    public RawKafka(Socket socket, String clientId) throws IOException {
        this.clientId = clientId;
        this.socket = socket;
        socket.setSoTimeout(60_000);
        socket.setTcpNoDelay(true);
    }

    /// A batch of `count` records.
    static MemoryRecords batch(long producer, int sequence, int count) {
        return MemoryRecords.withIdempotentRecords(
                Compression.NONE,
                producer,
                (short) 0,
                sequence,
                IntStream.range(sequence, sequence + count)
                        .mapToObj(
                                number -> new SimpleRecord(String.valueOf(number).getBytes(UTF_8)))
                        .toArray(SimpleRecord[]::new));
    }

    void write(byte[] bytes) throws IOException {
        socket.getOutputStream().write(bytes);
    }

    public void send(ApiMessage request, int version) throws IOException {
        RequestHeader header =
                new RequestHeader(
                        ApiKeys.forId(request.apiKey()), (short) version, clientId, sent.size());
        ByteBuffer bytes =
                RequestUtils.serialize(
                        header.data(), header.headerVersion(), request, (short) version);
        write(
                ByteBuffer.allocate(Integer.BYTES + bytes.remaining())
                        .putInt(bytes.remaining())
                        .put(bytes)
                        .array());
        if (!(request instanceof ProduceRequestData produce && produce.acks() == 0)) {
            sent.add(header);
        }
    }

    /// The answer to the oldest request that has none yet.
    public AbstractResponse receive() throws IOException {
        DataInputStream in = new DataInputStream(socket.getInputStream());
        return AbstractResponse.parseResponse(
                ByteBuffer.wrap(in.readNBytes(in.readInt())), sent.remove());
    }

    public AbstractResponse call(ApiMessage request, int version) throws IOException {
        send(request, version);
        return receive();
    }

    long newProducer() throws IOException {
        return ((InitProducerIdResponse)
                        call(new InitProducerIdRequestData().setTransactionalId(null), 4))
                .data()
                .producerId();
    }

    /// The size of the ISR of the first partition of `topic`, as this node sees it.
    int inSync(String topic) {
        try {
            var request = new MetadataRequest.Builder(List.of(topic), false).build((short) 12);
            return ((MetadataResponse) call(request.data(), 12))
                    .data().topics().find(topic).partitions().stream()
                            .mapToInt(partition -> partition.isrNodes().size())
                            .findFirst()
                            .orElse(0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Sends `batch` to the first partition of `topic`.
    public void produce(String topic, MemoryRecords batch) throws IOException {
        produce(topic, batch, -1);
    }

    void produce(String topic, MemoryRecords batch, int acks) throws IOException {
        produce(topic, batch, acks, null);
    }

    void produce(String topic, MemoryRecords batch, int acks, @Nullable String transactionalId)
            throws IOException {
        ProduceRequestData request =
                new ProduceRequestData()
                        .setTransactionalId(transactionalId)
                        .setAcks((short) acks)
                        .setTimeoutMs(60_000);
        request.topicData()
                .add(
                        new ProduceRequestData.TopicProduceData()
                                .setName(topic)
                                .setPartitionData(
                                        List.of(
                                                new ProduceRequestData.PartitionProduceData()
                                                        .setRecords(batch))));
        send(request, PRODUCE_VERSION);
    }

    /// The offset that the next answer to [#produce] gives, or the name of its error.
    public String produced() throws IOException {
        PartitionProduceResponse result =
                ((ProduceResponse) receive())
                        .data()
                        .responses()
                        .iterator()
                        .next()
                        .partitionResponses()
                        .getFirst();
        return result.errorCode() == 0
                ? String.valueOf(result.baseOffset())
                : Errors.forCode(result.errorCode()).name();
    }

    /// The batches of the first partition of `topic`, from `offset` on.
    public List<RecordBatch> fetch(String topic, long offset, int bytes, int version)
            throws IOException {
        var partition =
                new FetchRequestData.FetchPartition()
                        .setFetchOffset(offset)
                        .setPartitionMaxBytes(bytes);
        var asked =
                new FetchRequestData.FetchTopic().setTopic(topic).setPartitions(List.of(partition));
        var response =
                (FetchResponseData)
                        call(new FetchRequestData().setTopics(List.of(asked)), version).data();
        List<RecordBatch> batches = new ArrayList<>();
        ((MemoryRecords) response.responses().getFirst().partitions().getFirst().records())
                .batches()
                .forEach(batches::add);
        batches.forEach(RecordBatch::ensureValid);
        return batches;
    }

    /// Whether the node closes the connection without another answer.
    boolean isEnded() throws IOException {
        try {
            return socket.getInputStream().read() < 0;
        } catch (SocketException | SSLException _) {
            return true;
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
