package proglog.loadbalance;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import proglog.HostPort;
import proglog.cluster.v1.WatchServersResponse;
import proglog.grpc.ServerInfo;
import proglog.v1.GetServersResponse;

/// The members of the cluster as one server knows them. Immutable.
///
/// @param term the latest term that the server knows; 0 when it does not tell
/// @param servers all that serve the log and whose address is known
record ClusterMembers(long term, List<ServerInfo> servers) {

    ClusterMembers {
        servers =
                servers.stream()
                        .filter(server -> HostPort.find(server.rpcAddress()).isPresent())
                        .toList();
    }

    static ClusterMembers of(WatchServersResponse said) {
        return new ClusterMembers(
                said.getTerm(),
                said.getServersList().stream()
                        .map(one ->
                                new ServerInfo(one.getId(), one.getRpcAddr(), one.getIsLeader()))
                        .toList());
    }

    static ClusterMembers of(GetServersResponse said) {
        return new ClusterMembers(
                0,
                said.getServersList().stream()
                        .map(one ->
                                new ServerInfo(one.getId(), one.getRpcAddr(), one.getIsLeader()))
                        .toList());
    }

    boolean hasLeader() {
        return servers.stream().anyMatch(ServerInfo::isLeader);
    }

    Set<String> addresses() {
        return servers.stream().map(ServerInfo::rpcAddress).collect(Collectors.toSet());
    }
}
