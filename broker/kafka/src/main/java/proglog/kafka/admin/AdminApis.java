package proglog.kafka.admin;

import org.apache.kafka.common.message.AlterClientQuotasRequestData;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.AlterReplicaLogDirsRequestData;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData;
import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.DeleteAclsRequestData;
import org.apache.kafka.common.message.DeleteRecordsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DescribeAclsRequestData;
import org.apache.kafka.common.message.DescribeClientQuotasRequestData;
import org.apache.kafka.common.message.DescribeClientQuotasResponseData;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeLogDirsRequestData;
import org.apache.kafka.common.message.DescribeProducersRequestData;
import org.apache.kafka.common.message.DescribeQuorumRequestData;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData;
import org.apache.kafka.common.message.DescribeUserScramCredentialsRequestData;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.ListConfigResourcesRequestData;
import org.apache.kafka.common.message.ListPartitionReassignmentsRequestData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.DeleteAclsRequest;
import org.apache.kafka.common.requests.DescribeAclsRequest;
import org.apache.kafka.common.requests.ListConfigResourcesRequest;
import proglog.kafka.network.Arrival;
import proglog.kafka.network.Listeners;
import proglog.kafka.protocol.Caller;
import proglog.topics.ClusterAdmin;
import proglog.topics.MetadataCache;
import proglog.topics.Topics;
import proglog.topics.access.Need;

/// Dispatches the requests of Kafka's admin client about topics, settings, access and the cluster.
/// Thread-safe.
public final class AdminApis {

    private final ClusterApi cluster;
    private final AclsApi acls;
    private final UsersApi users;
    private final TopicsApi topics;
    private final TopicPagesApi pages;
    private final ConfigsApi configs;
    private final DeleteRecordsApi records;
    private final ProducersApi producers;
    private final ReplicasApi replicas;
    private final ReassignmentsApi reassignments;

    /// @param autoCreated the partitions of a topic that is created on first use, or 0
    public AdminApis(Topics all, Listeners listeners, int autoCreated, String clusterId) {
        MetadataCache metadata = all.metadata();
        ClusterAdmin admin = all.admin();
        cluster = new ClusterApi(metadata, all.replicas(), admin, clusterId);
        acls = new AclsApi(all.access());
        users = new UsersApi(all.access());
        int partitions = BrokerConfig.partitions(all.configs().brokerSettings(), autoCreated);
        topics = new TopicsApi(metadata, all.configs(), admin, partitions);
        pages = new TopicPagesApi(metadata);
        var broker =
                new BrokerConfig(
                        metadata,
                        all.configs(),
                        all.transactions(),
                        all.expiry(),
                        autoCreated,
                        listeners);
        configs = new ConfigsApi(metadata, all.configs(), admin, broker);
        records = new DeleteRecordsApi(metadata, all.replicas());
        producers = new ProducersApi(metadata, all.replicas());
        replicas = new ReplicasApi(metadata, admin);
        reassignments = new ReassignmentsApi(metadata, all.replicas(), admin);
    }

    private static ApiMessage noQuotas(Caller caller) {
        caller.require(Need.SEE_QUOTAS);
        return new DescribeClientQuotasResponseData().setErrorMessage(null);
    }

    public ApiMessage response(AbstractRequest body, Caller caller, Arrival arrival) {
        return switch (body.data()) {
            case CreateTopicsRequestData request -> topics.create(request, caller);
            case CreatePartitionsRequestData request -> topics.grow(request, caller);
            case DeleteTopicsRequestData request -> topics.delete(request, caller);
            case DeleteRecordsRequestData request -> records.delete(request, caller);
            case DescribeConfigsRequestData request -> configs.describe(request, caller);
            case ListConfigResourcesRequestData _ ->
                    configs.list((ListConfigResourcesRequest) body, caller);
            case AlterConfigsRequestData request -> configs.replace(request, caller);
            case IncrementalAlterConfigsRequestData request -> configs.alter(request, caller);
            case DescribeAclsRequestData _ ->
                    acls.describe(((DescribeAclsRequest) body).filter(), caller);
            case CreateAclsRequestData request -> acls.create(request, caller);
            case DeleteAclsRequestData _ ->
                    acls.delete(((DeleteAclsRequest) body).filters(), caller);
            case DescribeUserScramCredentialsRequestData request -> users.describe(request, caller);
            case AlterUserScramCredentialsRequestData request -> users.alter(request, caller);
            case DescribeClientQuotasRequestData _ -> noQuotas(caller);
            case AlterClientQuotasRequestData _ -> {
                caller.require(Need.CONFIGURE_BROKER);
                throw Errors.INVALID_REQUEST.exception("Proglog has no quotas");
            }
            case DescribeClusterRequestData request -> cluster.describe(request, caller, arrival);
            case DescribeTopicPartitionsRequestData request ->
                    pages.describe(request, caller, arrival);
            case DescribeLogDirsRequestData request -> cluster.logDirs(request, caller);
            case DescribeQuorumRequestData request ->
                    cluster.quorum(request, body.version(), caller, arrival);
            case DescribeProducersRequestData request -> producers.describe(request, caller);
            case ElectLeadersRequestData request -> replicas.elect(request, caller);
            case ListPartitionReassignmentsRequestData request ->
                    replicas.reassignments(request, caller);
            case AlterPartitionReassignmentsRequestData request ->
                    reassignments.alter(request, caller);
            case AlterReplicaLogDirsRequestData request ->
                    reassignments.alterDirectories(request, caller);
            default -> throw Errors.UNSUPPORTED_VERSION.exception();
        };
    }
}
