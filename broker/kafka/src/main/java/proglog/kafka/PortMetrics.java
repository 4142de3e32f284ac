package proglog.kafka;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.metrics.LongCounter;
import io.opentelemetry.api.metrics.Meter;
import java.util.Set;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import proglog.kafka.fetch.FetchedRecords;
import proglog.topics.LocalReplicas;
import proglog.topics.MetadataCache;

/// The metrics of the port: requests, the errors in their responses, fetched records, and bytes on
/// the wire, which it sees as the first handler of each connection. Thread-safe.
@ChannelHandler.Sharable
final class PortMetrics extends ChannelDuplexHandler {

    private static final AttributeKey<String> API = AttributeKey.stringKey("proglog.kafka.api");
    private static final AttributeKey<String> ERROR = AttributeKey.stringKey("error.type");

    private final MetadataCache metadata;
    private final LocalReplicas replicas;
    private final LongCounter requests;
    private final LongCounter errors;
    private final LongCounter received;
    private final LongCounter sent;

    PortMetrics(MetadataCache metadata, LocalReplicas replicas, Meter meter) {
        this.metadata = metadata;
        this.replicas = replicas;
        requests = counter(meter, "requests", "{request}", "Requests of Kafka's clients");
        errors =
                counter(meter, "errors", "{request}", "Responses to Kafka's clients with an error");
        received = counter(meter, "received", "By", "Bytes from Kafka's clients, on the wire");
        sent = counter(meter, "sent", "By", "Bytes to Kafka's clients, on the wire");
    }

    private static LongCounter counter(Meter meter, String name, String unit, String description) {
        return meter.counterBuilder("proglog.kafka." + name)
                .setUnit(unit)
                .setDescription(description)
                .build();
    }

    void requested(ApiKeys api) {
        requests.add(1, Attributes.of(API, api.name));
    }

    /// Counts each of the `failures` in `response` once, however many of its partitions have it.
    void responded(ApiKeys api, ApiMessage response, Set<Errors> failures) {
        failures.forEach(error -> errors.add(1, Attributes.of(API, api.name, ERROR, error.name())));
        if (response instanceof FetchResponseData fetched) {
            fetched.responses()
                    .forEach(topic ->
                            topic.partitions().forEach(one -> countRead(topic.topic(), one)));
        }
    }

    private void countRead(String topic, FetchResponseData.PartitionData fetched) {
        if (fetched.records() instanceof FetchedRecords records && records.sizeInBytes() > 0) {
            metadata.partition(topic, fetched.partitionIndex())
                    .flatMap(replicas::led)
                    .ifPresent(partition ->
                            partition.countRead(records.records(), records.sizeInBytes()));
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (message instanceof ByteBuf bytes) {
            received.add(bytes.readableBytes());
        }
        context.fireChannelRead(message);
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        if (message instanceof ByteBuf bytes) {
            sent.add(bytes.readableBytes());
        }
        var _ = context.write(message, promise);
    }
}
