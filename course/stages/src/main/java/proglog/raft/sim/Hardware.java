package proglog.raft.sim;

import java.util.HashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;
import java.util.random.RandomGenerator;
import proglog.raft.Message;
import proglog.raft.OutgoingMessage;
import proglog.raft.Output;
import proglog.raft.PersistentState;

/// The simulator's network and disks, for a simulation of many Raft groups. Not thread-safe.
public final class Hardware {

    /// The files of one server, which lose in a crash what was not synced.
    public static final class Drive {

        private final SimulatedDisk disk;

        public Drive(PersistentState initial) {
            this.disk = new SimulatedDisk(initial);
        }

        public PersistentState read() {
            return disk.read();
        }

        /// Begins a write.
        public void write(Output output) {
            disk.write(output);
        }

        /// Completes the oldest write.
        public void sync() {
            disk.sync();
        }

        /// Loses the writes under way, all but their first `survivors` parts.
        public void crash(int survivors) {
            disk.crash(survivors);
        }
    }

    private final RandomGenerator random;
    private final Map<String, SimulatedNetwork> networks = new HashMap<>();
    private Conditions conditions = Conditions.GOOD;

    public Hardware(RandomGenerator random) {
        this.random = random;
    }

    /// Makes network and disks as bad as chance has it.
    public void worsen() {
        conditions = Conditions.random(random);
        networks.clear();
    }

    public void heal() {
        conditions = Conditions.GOOD;
        networks.clear();
    }

    /// How long the next write takes.
    public long writeMillis() {
        return conditions.delay(random);
    }

    /// Tells `arrivals` of each message of `group` that arrives because of this one, and in how
    /// many milliseconds.
    public void send(String group, OutgoingMessage sent, BiConsumer<Long, Message> arrivals) {
        networks.computeIfAbsent(group, _ -> new SimulatedNetwork(conditions, random))
                .send(
                        sent,
                        (millis, step) ->
                                arrivals.accept(millis, ((ClusterStep.Deliver) step).message()));
    }

    /// The same for a message that is not Raft's.
    public void send(LongConsumer arrivals) {
        if (random.nextInt(100) >= conditions.lossPercent()) {
            arrivals.accept(conditions.delay(random));
        }
        if (random.nextInt(100) < conditions.repeatPercent()) {
            arrivals.accept(conditions.delay(random));
        }
    }
}
