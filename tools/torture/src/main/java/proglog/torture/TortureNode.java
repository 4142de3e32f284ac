package proglog.torture;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import proglog.cli.node.ProcessControl;
import proglog.torture.progress.Patience;

/// A node with its address, disk and process. For many threads: two faults may hit it at once.
final class TortureNode {

    private final Place place;
    private final NodeDisk disk;
    private final Optional<Shim> shim;
    private final NodeStarter starter;
    private Optional<Child> process = Optional.empty(); // guarded by this, as those below
    private boolean isStarted; // started before
    private int downs; // faults that keep it down

    private TortureNode(Place place, NodeDisk disk, Optional<Shim> shim, NodeStarter starter) {
        this.place = place;
        this.disk = disk;
        this.shim = shim;
        this.starter = starter;
    }

    /// The address and log file of a node. Immutable.
    ///
    /// @param number counted from 1
    /// @param host its IP address
    /// @param port its port for clients
    /// @param commandPrefix prefix of commands that run in its network
    /// @param logFile file for its output
    record Place(int number, String host, int port, List<String> commandPrefix, Path logFile) {

        Place {
            commandPrefix = List.copyOf(commandPrefix);
        }
    }

    /// A process, which is killed when this JVM exits.
    private record Child(Process process, ProcessControl control) {}

    /// Creates a node; does not start it.
    static TortureNode of(Place place, NodeDisk disk, Optional<Shim> shim, NodeStarter starter) {
        return new TortureNode(place, disk, shim, starter);
    }

    int number() {
        return place.number();
    }

    String name() {
        return "n" + place.number();
    }

    String host() {
        return place.host();
    }

    int port() {
        return place.port();
    }

    Path logFile() {
        return place.logFile();
    }

    NodeDisk disk() {
        return disk;
    }

    /// The prefix of commands that run in its network.
    List<String> commandPrefix() {
        return place.commandPrefix();
    }

    /// The environment of its process.
    Map<String, String> environment() {
        return shim.map(own -> own.environment(disk.data())).orElse(Map.of());
    }

    /// The library that injects faults into its system calls.
    Shim shim() {
        return shim.orElseThrow(() -> new IllegalStateException(name() + " has no shim"));
    }

    /// Its disk, if disk faults are possible.
    MountedDisk mounted() {
        if (disk instanceof MountedDisk own) {
            return own;
        }
        throw new IllegalStateException(name() + " has no disk of its own");
    }

    /// Starts the node, unless it is running.
    synchronized void start() throws IOException {
        start(!isStarted && number() == 1 ? NodeStarter.Mode.BOOTSTRAP : NodeStarter.Mode.JOIN);
    }

    /// Starts the node, unless it is running or a fault keeps it down.
    synchronized void start(NodeStarter.Mode mode) throws IOException {
        if (isRunning() || downs > 0) {
            return;
        }
        if (shim.isPresent()) {
            shim.get().refuseDescriptors(false); // a new process has all of its own
        }
        Process started = starter.start(this, mode, !isStarted);
        isStarted = true;
        try {
            process = Optional.of(new Child(started, ProcessControl.ofChild(started)));
        } catch (IllegalStateException exiting) {
            started.destroyForcibly(); // this JVM exits, and no hook would kill it
            throw exiting;
        }
    }

    /// Starts the node with the program under test, also in a run that begins with a former one.
    synchronized void startUpgraded(NodeStarter.Mode mode) throws IOException {
        isStarted = true;
        start(mode);
    }

    /// Starts `proglog restore` for its data directory.
    Process restore(Path backup) throws IOException {
        return starter.restore(this, backup);
    }

    /// Starts a client command of `proglog`, whose output goes to `output`.
    Process command(List<String> words, Path output) throws IOException {
        return starter.command(words, output);
    }

    /// Restarts the node if its process has ended by itself, and returns the exit code then.
    synchronized OptionalInt restartIfEnded() throws IOException {
        if (process.isEmpty() || isRunning()) {
            return OptionalInt.empty();
        }
        int exitCode = process.get().process().exitValue();
        kill();
        start();
        return OptionalInt.of(exitCode);
    }

    synchronized boolean isRunning() {
        return process.map(child -> child.process().isAlive()).orElse(false);
    }

    /// Kills the node, and keeps it down until [#bringUp].
    synchronized void takeDown() {
        downs++;
        kill();
    }

    /// Starts the node, unless another fault still keeps it down.
    synchronized void bringUp() throws IOException {
        downs--;
        start();
    }

    synchronized void kill() {
        process.ifPresent(child -> child.control().kill());
        process = Optional.empty();
    }

    /// Stops the node with SIGTERM; returns whether it stopped in time.
    synchronized boolean stop(Patience patience) throws InterruptedException {
        process.ifPresent(child -> child.control().terminate());
        boolean stopped = patience.of(Patience.FAILOVER).await(() -> !isRunning());
        kill();
        return stopped;
    }

    /// Sends the signal `name`, such as `STOP`, if the node is running.
    synchronized void signal(String name) throws IOException {
        try {
            if (isRunning()) {
                process.orElseThrow().control().signal(name);
            }
        } catch (IOException failure) {
            if (isRunning()) {
                throw failure;
            }
        }
    }

    @Override
    public String toString() {
        return name();
    }
}
