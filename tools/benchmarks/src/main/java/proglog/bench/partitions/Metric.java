package proglog.bench.partitions;

/// What a run measures of each system. `FEW` is the cluster without the idle partitions, and `MANY`
/// the cluster with them.
enum Metric {
    IDLE_CPU_FEW("CPU time of an idle node without partitions, % of a core"),
    IDLE_CPU_MANY("CPU time of an idle node with all partitions, % of a core"),
    WRITES_FEW("writes/s of the busy partitions alone"),
    WRITES_MANY("writes/s beside the idle partitions"),
    P50_FEW("median latency of the busy partitions alone, ms"),
    P50_MANY("median latency beside the idle partitions, ms"),
    P99_FEW("p99 latency of the busy partitions alone, ms"),
    P99_MANY("p99 latency beside the idle partitions, ms"),
    CREATE_FEW("creating a topic on the empty cluster, ms"),
    CREATE_MANY("creating one more topic on the full cluster, ms"),
    CREATE_ALL("creating all partitions, until they are in sync, s"),
    CREATE_BATCH("of those, one request for 50 topics of 12 partitions, s"),
    DISK("disk of an empty partition's replica, KiB"),
    FAILOVER("from `kill -9` of one node until every partition has taken an append, s"),
    RESTART("from the restart until the node is ready, s"),
    CRASH("from `kill -9` and restart of all nodes until every partition has taken an append, s"),
    KCAT("kcat reading the widest topic, s"),
    CONSUME("`consume --topic` of the widest topic, s"),
    MEMORY("resident memory of a node a minute after the load, without mapped files, MiB"),
    MAPPED_MEMORY("resident memory of a node with mapped files, MiB"),
    OPEN_FILES("open files of a node");

    private final String words;

    Metric(String words) {
        this.words = words;
    }

    /// Its name and unit in the table.
    String words() {
        return words;
    }
}
