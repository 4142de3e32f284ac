package proglog.topics.replicas;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.Deadline;
import proglog.background.BackgroundFailures;
import proglog.topics.decisions.Agenda;
import proglog.topics.decisions.NodeAction;
import proglog.topics.decisions.NodeCore;
import proglog.topics.decisions.NodeEvent;
import proglog.topics.decisions.Step;
import proglog.topics.v1.CatalogueState;
import proglog.topics.v1.NodeReport;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.ReportRequest;

/// The driver of the node's [NodeCore]. Its thread feeds the core and runs the actions, each [Step]
/// on another thread. It decides nothing. Thread-safe.
public final class Reconciler {

    private static final Logger logger = LoggerFactory.getLogger(Reconciler.class);
    private static final Duration HAND_OVER = Duration.ofSeconds(2);
    private static final Duration POLL_PERIOD = Duration.ofMillis(5);

    private final ReplicaContext node;
    private final CoreLink link;
    private final OpenReplicas open = new OpenReplicas();
    private final OwnReport report;
    private final FormatRaise raise;
    private final Registration registration;
    private final Reassignments reassignments;
    private final Steps steps;
    // By its thread.
    private final NodeCore core;
    private CatalogueState fed = CatalogueState.getDefaultInstance();
    private Deadline registryCheck = Deadline.after(Duration.ZERO);
    private List<String> advised = List.of();

    /// @param replaceAfter the setting of that name
    public Reconciler(ReplicaContext node, Duration replaceAfter) {
        this.node = node;
        this.link = node.link();
        this.report = new OwnReport(node, open);
        this.raise = new FormatRaise(node);
        this.registration = new Registration(node);
        this.reassignments = new Reassignments(node);
        this.steps = new Steps(node, open, raise, registration, reassignments);
        int cpus = Runtime.getRuntime().availableProcessors();
        this.core = new NodeCore(node.name(), node.config().electionTimeout(), replaceAfter, cpus);
        node.reports().listen(this::reported);
    }

    // The core gets the latest report, whichever thread has stored or dropped it.
    private void reported(String name, Set<String> groups, long askedNanos) {
        node.reports().of(name).ifPresent(its -> raise.reported(name, its));
        link.postLatest(() ->
                new NodeEvent.Reported(
                        name, node.reports().of(name), groups, link.time(askedNanos)));
    }

    /// The thread's main loop.
    public void run() throws InterruptedException {
        while (true) {
            link.take(core.wakeNanos(), this::feed);
            try {
                tick();
            } catch (RuntimeException failure) { // the tick is still due
                BackgroundFailures.report("logs", failure);
                Thread.sleep(Agenda.PERIOD);
            }
            link.publish(core.status());
        }
    }

    private void tick() {
        boolean leads = node.editor().cluster().leadership().isSelf();
        feed(new NodeEvent.Tick(node.reports().nodes(), leads, node.isIdle(), mustRegister()));
        List<String> advice = isCurrent() ? node.catalogue().sharedIds().advice() : List.of();
        advice.stream().filter(line -> !advised.contains(line)).forEach(logger::error);
        advised = advice;
    }

    // The check may read all partitions, but a new broker waits for its id.
    private boolean mustRegister() {
        try {
            if (registryCheck.hasPassed() || !registration.hasId()) {
                registryCheck = Deadline.after(Agenda.PERIOD);
                // An idle node knows no members.
                return raise.isDue() || (!node.isIdle() && registration.isDue());
            }
        } catch (RuntimeException failure) { // the replicas still need the tick
            BackgroundFailures.report("logs", failure);
        }
        return false;
    }

    private void feed(NodeEvent event) {
        BackgroundFailures.attempt("logs", this::feedCatalogue);
        handle(event);
    }

    @SuppressWarnings("ReferenceEquality") // an unchanged catalogue is the same object
    private void feedCatalogue() {
        CatalogueState all = node.catalogue().state();
        if (all != fed) {
            handle(new NodeEvent.CatalogueChanged(all, node.catalogue().sharedIds()));
            fed = all;
        }
    }

    private void handle(NodeEvent event) {
        for (NodeAction action : core.handle(link.time(System.nanoTime()), event)) {
            try {
                act(action);
            } catch (RuntimeException | Error failure) {
                BackgroundFailures.report("logs", failure);
                action.failed(Steps.reason(failure)).ifPresent(this::handle);
            }
        }
    }

    // The core hears of a failed Raft member by an event of its own.
    private Optional<Replica> inService(long id) {
        return open.find(id).filter(replica -> !replica.failure().isDone());
    }

    private void act(NodeAction action) {
        switch (action) {
            case Step step -> steps.begin(step);
            case NodeAction.Observe(var partition) ->
                    inService(partition.getId())
                            .map(one -> new NodeEvent.Observed(one.id(), one.observe(partition)))
                            .ifPresent(this::handle);
            case NodeAction.Quiesce(long id, var idle) ->
                    inService(id).map(one -> one.quiesce(idle)).ifPresent(this::handle);
            case NodeAction.Wake(long id) -> inService(id).ifPresent(Replica::wake);
            case NodeAction.Publish(long id, var status) -> report.publish(id, status);
            case NodeAction.Warn(long id, var problem) ->
                    logger.warn(
                            "the replica in {} has failed, retrying: {}",
                            ReplicaFiles.of(node.data(), id).directory(),
                            problem);
            case NodeAction.LogBug(var bug) -> BackgroundFailures.report("logs", bug);
            case NodeAction.PollReports _ -> node.reports().poll();
            case NodeAction.Announce _ -> node.reports().announce();
        }
    }

    public Registration registration() {
        return registration;
    }

    /// The replicas that are open.
    public List<Replica> replicas() {
        return open.all();
    }

    /// The open replicas that are not quiescent.
    public List<Replica> awake() {
        return link.awake().stream().flatMap(id -> open.find(id).stream()).toList();
    }

    /// This node's replica of `partition`, if it is open.
    public Optional<Replica> open(PartitionEntry partition) {
        return open.find(partition.getId())
                .filter(replica -> replica.isOf(partition))
                .filter(_ -> !node.catalogue().sharedIds().isShared(partition.getId()));
    }

    /// Whether the node's catalogue has been current at some time since the node's start.
    public boolean isCurrent() {
        return link.ofNode().isCurrent();
    }

    /// Why the catalogue is not [current][#isCurrent], if another node's format is the reason.
    Optional<String> formatObstacle() {
        return raise.obstacle();
    }

    public NodeReport report(ReportRequest request) {
        return report.report(request);
    }

    /// Transfers the leadership of the partitions, first of those in use, and does not take it
    /// back. The replicas stay, unless the node leaves the cluster.
    public void handOver(boolean isForGood) {
        report.stop();
        node.reports().announce();
        link.post(new NodeEvent.Stopping());
        if (!Deadline.after(HAND_OVER).poll(POLL_PERIOD, () -> link.ofNode().hasHandedOver())) {
            logger.warn("not all partitions have another leader yet");
        }
        if (isCurrent() && isForGood) {
            reassignments.leave();
        }
    }

    /// Closes the replicas, and abandons those that are left after some seconds. No step follows.
    public void close() {
        steps.close();
    }
}
