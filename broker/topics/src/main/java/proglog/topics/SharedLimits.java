package proglog.topics;

import java.util.ArrayList;
import java.util.List;
import proglog.consensus.ReplicatedLog;
import proglog.topics.Vitals.Usage;
import proglog.topics.access.StoredAccess;
import proglog.topics.catalogue.Holdings;
import proglog.topics.catalogue.PartitionNames;
import proglog.topics.cluster.GroupEntries;
import proglog.topics.partition.Sequences;
import proglog.topics.replicas.PositionRoom;
import proglog.topics.replicas.Replica;
import proglog.topics.replicas.ReplicaContext;
import proglog.topics.replicas.Routes;
import proglog.topics.transactions.PartitionTransactions;
import proglog.topics.transactions.TransactionRoom;
import proglog.topics.transactions.TransactionStore;
import proglog.topics.v1.Registry;

/// Measures the shared limits of `docs/reference/limits.md` that this module enforces. Thread-safe.
record SharedLimits(Routes routes, TransactionRoutes transactions, ReplicatedLog defaultLog) {

    /// Some limits occur once for each of their holders.
    List<Usage> measure() {
        ReplicaContext node = routes.node();
        Registry registry = node.registry().known();
        List<Usage> all = new ArrayList<>();
        all.add(new Usage("replicas", routes.reconciler().replicas().size(), node.maxReplicas()));
        all.add(new Usage("group_settings", "", GroupEntries.usage(registry)));
        all.add(new Usage("users_and_rules", StoredAccess.bytes(registry), StoredAccess.MAX_BYTES));
        transactions
                .ledGroups()
                .ifPresent(groups -> addCoordinator(all, groups.replicated().transactionalIds()));
        addLog(all, "(default)", defaultLog);
        routes.reconciler().replicas().stream()
                .filter(replica -> replica.partition().leads())
                .forEach(leader -> addPartition(all, leader));
        ReplicaRoom room = new ReplicaRoom(routes, ReplicaRoom.MAX_BYTES);
        room.producerShares()
                .forEach((topic, used) -> all.add(new Usage("idempotent_producers", topic, used)));
        room.transactionShares()
                .forEach((topic, used) -> all.add(new Usage("aborted_records", topic, used)));
        return all;
    }

    private static void addCoordinator(List<Usage> all, TransactionStore ids) {
        all.add(
                new Usage(
                        "transactional_ids",
                        "",
                        ids.finishedHoldings().usage(TransactionRoom.MAX_BYTES)));
        all.add(
                new Usage(
                        "open_transactions",
                        "",
                        ids.unfinishedHoldings().usage(TransactionRoom.MAX_BYTES)));
    }

    private static void addPartition(List<Usage> all, Replica leader) {
        String topic = PartitionNames.topic(leader.state().getName());
        Holdings batches = leader.partition().producerHoldings(System.currentTimeMillis());
        double ranges = leader.partition().transactions().ranges();
        all.add(new Usage("idempotent_producers", topic, batches.usage(Sequences.MAX_BYTES)));
        all.add(new Usage("aborted_records", topic, ranges / PartitionTransactions.MAX_RANGES));
        addLog(all, topic, leader.log());
    }

    private static void addLog(List<Usage> all, String topic, ReplicatedLog log) {
        all.add(new Usage("positions", topic, PositionRoom.usage(log.positions())));
        all.add(new Usage("producers", topic, log.producerUsage()));
    }
}
