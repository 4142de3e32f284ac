package proglog.kafka.admin;

import org.apache.kafka.common.message.AlterClientQuotasRequestData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.AlterReplicaLogDirsRequestData;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData;
import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.message.DeleteAclsRequestData;
import org.apache.kafka.common.message.DescribeAclsRequestData;
import org.apache.kafka.common.message.DescribeClientQuotasRequestData;
import org.apache.kafka.common.message.DescribeClientQuotasResponseData;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeLogDirsRequestData;
import org.apache.kafka.common.message.DescribeProducersRequestData;
import org.apache.kafka.common.message.DescribeQuorumRequestData;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData;
import org.apache.kafka.common.message.DescribeUserScramCredentialsRequestData;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.message.ListPartitionReassignmentsRequestData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.DeleteAclsRequest;
import org.apache.kafka.common.requests.DescribeAclsRequest;
import proglog.kafka.network.Arrival;
import proglog.kafka.protocol.Caller;
import proglog.topics.Topics;
import proglog.topics.access.Need;

/// Dispatches the requests that only admin tools send. Thread-safe.
public record AdminApis(Topics topics, String clusterId) {

    private static ApiMessage noQuotas(Caller caller) {
        caller.require(Need.SEE_QUOTAS);
        return new DescribeClientQuotasResponseData().setErrorMessage(null);
    }

    public ApiMessage response(AbstractRequest body, Caller caller, Arrival arrival) {
        var cluster = new ClusterApi(topics, clusterId);
        var acls = new AclsApi(topics.access());
        var users = new UsersApi(topics.access());
        return switch (body.data()) {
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
                    new TopicPagesApi(topics).describe(request, caller, arrival);
            case DescribeLogDirsRequestData request -> cluster.logDirs(request, caller);
            case DescribeQuorumRequestData request ->
                    cluster.quorum(request, body.version(), caller, arrival);
            case DescribeProducersRequestData request ->
                    new ProducersApi(topics).describe(request, caller);
            case ElectLeadersRequestData request -> new ReplicasApi(topics).elect(request, caller);
            case ListPartitionReassignmentsRequestData request ->
                    new ReplicasApi(topics).reassignments(request, caller);
            case AlterPartitionReassignmentsRequestData request ->
                    new ReassignmentsApi(topics).alter(request, caller);
            case AlterReplicaLogDirsRequestData request ->
                    new ReassignmentsApi(topics).alterDirectories(request, caller);
            default -> throw Errors.UNSUPPORTED_VERSION.exception();
        };
    }
}
