package proglog.kafka;

import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.AlterReplicaLogDirsRequestData;
import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.message.DeleteAclsRequestData;
import org.apache.kafka.common.message.DescribeAclsRequestData;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeLogDirsRequestData;
import org.apache.kafka.common.message.DescribeProducersRequestData;
import org.apache.kafka.common.message.DescribeQuorumRequestData;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.message.ListPartitionReassignmentsRequestData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.DescribeAclsRequest;
import proglog.named.Topics;

/// Dispatches the requests that only admin tools send. Thread-safe.
record AdminApis(ClusterApi cluster, ReplicasApi replicas, ProducersApi producers) {

    AdminApis(Topics topics, String clusterId) {
        this(new ClusterApi(topics, clusterId), new ReplicasApi(topics), new ProducersApi(topics));
    }

    ApiMessage response(AbstractRequest body, Caller caller) {
        return switch (body.data()) {
            case DescribeAclsRequestData _ ->
                    AclsApi.describe(((DescribeAclsRequest) body).filter(), caller);
            case CreateAclsRequestData _, DeleteAclsRequestData _ -> throw AclsApi.readOnly(caller);
            case DescribeClusterRequestData asked -> cluster.describe(asked, caller);
            case DescribeLogDirsRequestData asked -> cluster.logDirs(asked, caller);
            case DescribeQuorumRequestData asked -> cluster.quorum(asked, caller);
            case DescribeProducersRequestData asked -> producers.describe(asked, caller);
            case ElectLeadersRequestData asked -> replicas.elect(asked, caller);
            case ListPartitionReassignmentsRequestData asked ->
                    replicas.reassignments(asked, caller);
            case AlterPartitionReassignmentsRequestData asked ->
                    new ReassignmentsApi(replicas.topics()).alter(asked, caller);
            case AlterReplicaLogDirsRequestData asked ->
                    new ReassignmentsApi(replicas.topics()).alterDirectories(asked, caller);
            default -> throw Errors.UNSUPPORTED_VERSION.exception();
        };
    }
}
