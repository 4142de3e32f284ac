package proglog.raft.sim;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.random.RandomGenerator;
import proglog.raft.Message;
import proglog.raft.OutgoingMessage;

/// Virtual time: messages arrive, disks finish and timers run out when the conditions and chance
/// have it. Not thread-safe.
final class Scheduler {

    private static final int MOST_DUE = 50_000;

    private record Due(long millis, long number, ClusterStep step) implements Comparable<Due> {

        @Override
        public int compareTo(Due other) {
            return millis == other.millis
                    ? Long.compare(number, other.number)
                    : Long.compare(millis, other.millis);
        }
    }

    /// What is due for one server: when its timer runs out, and how many of its writes end.
    private static final class Plan {
        private long wakeMillis = Long.MAX_VALUE;
        private long pausedUntilMillis;
        private int syncs;
        private long lastSyncMillis;
    }

    private final SimulatedCluster cluster;
    private final Conditions conditions;
    private final RandomGenerator random;
    private final SimulatedNetwork network;
    private final List<TimedStep> happened;
    private final PriorityQueue<Due> queue = new PriorityQueue<>();
    private final Map<String, Plan> plans = new HashMap<>();
    private final Set<String> cutOff = new HashSet<>(); // from all that are not in it
    private final List<ClusterStep.Deliver> held = new ArrayList<>();
    private String holding = ""; // server whose requests are held, in and out
    private String slow = ""; // server whose clock goes slow
    private long nowMillis;
    private long number;

    /// Takes over a cluster as it is at `nowMillis`. What happens from then on is added to
    /// `happened`.
    Scheduler(
            SimulatedCluster cluster,
            Conditions conditions,
            RandomGenerator random,
            long nowMillis,
            List<TimedStep> happened) {
        this.cluster = cluster;
        this.conditions = conditions;
        this.random = random;
        this.network = new SimulatedNetwork(conditions, random);
        this.nowMillis = nowMillis;
        this.happened = happened;
        cluster.servers().forEach(this::planFor);
    }

    long nowMillis() {
        return nowMillis;
    }

    /// Cuts `servers` off from all others, and connects those with each other.
    void cutOff(Set<String> servers) {
        cutOff.clear();
        cutOff.addAll(servers);
    }

    /// Holds back the requests from and to `server` from now on, and those of no other.
    void holdRequestsOf(String server) {
        holding = server;
    }

    /// Delivers the requests for `server` that were held back.
    void release(String server) {
        List<ClusterStep.Deliver> late =
                held.stream().filter(request -> request.server().equals(server)).toList();
        held.removeIf(request -> request.server().equals(server));
        late.forEach(this::perform);
    }

    /// Lets the timers of `server` run late from now on, and those of all others as they should.
    void slowDown(String server) {
        slow = server;
    }

    /// Lets no timer of `server` run out within the next `millis`.
    void pause(String server, long millis) {
        plan(server).pausedUntilMillis = nowMillis + millis;
    }

    void plan(long inMillis, ClusterStep step) {
        queue.add(new Due(nowMillis + inMillis, number++, step));
    }

    /// Lets everything happen that is due within the next `millis`.
    void pass(long millis) {
        long end = nowMillis + millis;
        while (queue.element().millis() <= end) {
            next();
        }
        nowMillis = end;
    }

    /// Lets the next thing happen that is due. Returns the server that it happened to, if anything
    /// did.
    SimulatedServer next() {
        Due due = queue.remove();
        nowMillis = due.millis();
        if (queue.size() > MOST_DUE) {
            throw new AssertionError(
                    "More than %s messages are on their way. Does each reply cause several requests? After a reply, send only to that follower, and only what it lacks."
                            .formatted(MOST_DUE));
        }
        if (isDue(due)) {
            String server = due.step().server();
            boolean isTick =
                    due.step() instanceof ClusterStep.Wake && cluster.server(server).countsTicks();
            perform(isTick ? new ClusterStep.Tick(server) : due.step());
        }
        return cluster.server(due.step().server());
    }

    private boolean isDue(Due due) {
        return switch (due.step()) {
            case ClusterStep.Wake wake -> isAwake(wake, plan(wake.server()));
            case ClusterStep.Sync sync -> {
                plan(sync.server()).syncs--;
                yield true;
            }
            case ClusterStep.Deliver deliver when isHeld(deliver) -> {
                held.add(deliver);
                yield false;
            }
            case ClusterStep.Deliver deliver ->
                    cutOff.contains(deliver.server()) == cutOff.contains(deliver.message().from());
            default -> true;
        };
    }

    private boolean isHeld(ClusterStep.Deliver deliver) {
        return deliver.message() instanceof Message.Request request
                && (holding.equals(deliver.server()) || holding.equals(request.from()));
    }

    // A timer that was reset since runs out later.
    private boolean isAwake(ClusterStep.Wake wake, Plan plan) {
        if (plan.wakeMillis != nowMillis) {
            return false;
        }
        plan.wakeMillis = Long.MAX_VALUE;
        SimulatedServer server = cluster.server(wake.server());
        boolean isPaused = nowMillis < plan.pausedUntilMillis;
        if (server.isUp() && (isPaused || server.sleepsMillis(nowMillis) > 0)) {
            planFor(server);
            return false;
        }
        return true;
    }

    /// Lets a step happen now, if it is possible, and plans what follows from it.
    void perform(ClusterStep step) {
        if (!cluster.isPossible(step)) {
            return;
        }
        for (OutgoingMessage message : cluster.perform(new TimedStep(nowMillis, step), happened)) {
            if (cluster.has(message.to())) {
                network.send(message, this::plan);
            }
        }
        planFor(cluster.server(step.server()));
    }

    private void planFor(SimulatedServer server) {
        if (!server.isUp()) {
            return;
        }
        String name = server.raft().id();
        Plan plan = plan(name);
        long wakeMillis = nowMillis + server.sleepsMillis(nowMillis) * (name.equals(slow) ? 8 : 1);
        wakeMillis = Math.max(wakeMillis, plan.pausedUntilMillis);
        if (wakeMillis < plan.wakeMillis) {
            plan.wakeMillis = wakeMillis;
            plan(wakeMillis - nowMillis, new ClusterStep.Wake(name));
        }
        while (plan.syncs < server.disk().writes()) {
            plan.syncs++;
            plan.lastSyncMillis =
                    Math.max(plan.lastSyncMillis, nowMillis + conditions.delay(random));
            plan(plan.lastSyncMillis - nowMillis, new ClusterStep.Sync(name));
        }
    }

    private Plan plan(String server) {
        return plans.computeIfAbsent(server, _ -> new Plan());
    }
}
