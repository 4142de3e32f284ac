package proglog.kafka.admin;

import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsResponseData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsResponseData;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;
import proglog.kafka.protocol.Caller;
import proglog.kafka.protocol.LoneBroker;
import proglog.topics.Topics;

/// The handlers of topics and settings on a [LoneBroker].
public final class LoneAdmin {

    final TopicsApi topics;
    final ConfigsApi configs;

    public LoneAdmin(LoneBroker broker) {
        Topics all = broker.topics();
        var own =
                new BrokerConfig(
                        all.metadata(),
                        all.configs(),
                        all.transactions(),
                        all.expiry(),
                        0,
                        LoneBroker.ARRIVAL.own());
        topics = new TopicsApi(all.metadata(), all.configs(), all.admin(), 1);
        configs = new ConfigsApi(all.metadata(), all.configs(), all.admin(), own);
    }

    public CreateTopicsResponseData create(CreateTopicsRequestData request, Caller caller) {
        return topics.create(request, caller);
    }

    public CreatePartitionsResponseData grow(CreatePartitionsRequestData request, Caller caller) {
        return topics.grow(request, caller);
    }

    public DeleteTopicsResponseData delete(DeleteTopicsRequestData request, Caller caller) {
        return topics.delete(request, caller);
    }

    public DescribeConfigsResponseData describe(DescribeConfigsRequestData request, Caller caller) {
        return configs.describe(request, caller);
    }

    public IncrementalAlterConfigsResponseData alter(
            IncrementalAlterConfigsRequestData request, Caller caller) {
        return configs.alter(request, caller);
    }
}
