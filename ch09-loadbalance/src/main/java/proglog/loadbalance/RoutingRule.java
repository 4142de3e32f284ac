package proglog.loadbalance;

/// Which server handles a call.
enum RoutingRule {
    /// Calls that change state, or must see the newest state.
    LEADER,
    /// Calls that read the log, which is the same on every node. They take load off the leader.
    FOLLOWER,
    /// All other calls.
    ANYONE;

    /// Which server handles a call of `method`, such as `log.v1.Log/Produce`.
    static RoutingRule of(String method) {
        return switch (method) {
            case "log.v1.Log/Produce",
                    "log.v1.Log/ProduceStream",
                    "cluster.v1.Cluster/SavePosition",
                    "cluster.v1.Cluster/GetPosition" ->
                    LEADER;
            case "log.v1.Log/Consume", "log.v1.Log/ConsumeStream", "log.v1.Log/GetOffsets" ->
                    FOLLOWER;
            default -> ANYONE;
        };
    }
}
