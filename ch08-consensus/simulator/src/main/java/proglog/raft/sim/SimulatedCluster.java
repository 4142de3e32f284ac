package proglog.raft.sim;

import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import proglog.Bytes;
import proglog.raft.OutgoingMessage;
import proglog.raft.RaftCore;

/// Servers to which one step happens after the other. The same steps always have the same effects.
/// Not thread-safe.
final class SimulatedCluster {

    private static final String RAFT =
            "proglog\\.raft\\.(?!ServerEffects|RaftDriver)[^.]+|mylog\\..+"; // the Raft under test

    private final Map<String, SimulatedServer> servers = new LinkedHashMap<>();

    SimulatedCluster(Setup setup) {
        this(setup, setup.subject().isStrict());
    }

    /// @param isRefereed whether each step is held to the rules, which takes time
    SimulatedCluster(Setup setup, boolean isRefereed) {
        long firstIndex = setup.subject().origin().index() + 1;
        ClientHistory history = new ClientHistory();
        AppliedEntries applied = new AppliedEntries(history, firstIndex);
        SafetyProperties properties = new SafetyProperties(firstIndex);
        for (String name : setup.servers()) {
            servers.put(
                    name,
                    new SimulatedServer(name, setup, isRefereed, history, applied, properties));
        }
    }

    Collection<SimulatedServer> servers() {
        return servers.values();
    }

    SimulatedServer server(String name) {
        SimulatedServer server = servers.get(name);
        if (server == null) {
            throw new IllegalArgumentException("there is no server " + name);
        }
        return server;
    }

    boolean has(String name) {
        return servers.containsKey(name);
    }

    /// Whether the step can happen as things are.
    boolean isPossible(ClusterStep step) {
        SimulatedServer server = server(step.server());
        return switch (step) {
            case ClusterStep.Restart _ -> !server.isUp();
            case ClusterStep.Sync _ -> server.isUp() && !server.disk().isIdle();
            case ClusterStep.AddVoter add -> server.isUp() && has(add.voter());
            default -> server.isUp();
        };
    }

    /// As [#perform(TimedStep)], and adds the step to `happened`, also if it throws.
    List<OutgoingMessage> perform(TimedStep timed, List<TimedStep> happened) {
        if (!timed.isQuiet()) {
            happened.add(timed);
            return perform(timed);
        }
        SimulatedServer server = server(timed.step().server());
        long effects = server.effects();
        happened.add(new TimedStep(timed.millis(), new ClusterStep.Wake(server.name())));
        List<OutgoingMessage> sent = perform(timed);
        if (server.effects() == effects) {
            happened.set(happened.size() - 1, timed);
        }
        return sent;
    }

    /// Lets a possible step happen. Returns the messages that the server sends because of it, and
    /// throws a [PropertyViolation] when it shows a mistake.
    List<OutgoingMessage> perform(TimedStep timed) {
        SimulatedServer server = server(timed.step().server());
        try {
            server.begin(timed.step());
            if (timed.step() instanceof ClusterStep.Crash crash) {
                server.crash(crash.survivors());
                return List.of();
            }
            perform(timed, server);
            return server.proceed();
        } catch (PropertyViolation | UnsupportedOperationException e) {
            throw e; // the latter is a method that the reader has not written yet
        } catch (RuntimeException e) {
            throw new PropertyViolation(
                    RaftProperty.NO_FAILURE,
                    Sentence.of("%s fails%s: %s.", server.name(), place(e), e));
        }
    }

    /// Where in Raft an exception came from.
    private static String place(RuntimeException failure) {
        return Arrays.stream(failure.getStackTrace())
                .filter(frame -> frame.getClassName().matches(RAFT))
                .findFirst()
                .map(frame -> Sentence.of(" in %s:%s", frame.getFileName(), frame.getLineNumber()))
                .orElse("");
    }

    private static void perform(TimedStep timed, SimulatedServer server) {
        switch (timed.step()) {
            case ClusterStep.Wake _ -> server.wake(timed.millis());
            case ClusterStep.Tick _ -> server.tick(timed.millis());
            case ClusterStep.Restart _ -> server.restart(timed.millis());
            case ClusterStep.ReplaceDisk _ -> server.replaceDisk(timed.millis());
            default -> server.passTime(timed.millis());
        }
        RaftCore raft = server.raft();
        switch (timed.step()) {
            case ClusterStep.Wake _,
                    ClusterStep.Tick _,
                    ClusterStep.Restart _,
                    ClusterStep.ReplaceDisk _,
                    ClusterStep.Crash _ -> {}
            case ClusterStep.Deliver deliver -> server.receive(deliver.message(), timed.millis());
            case ClusterStep.Sync _ -> server.sync();
            case ClusterStep.Append _ -> server.clients().append(raft);
            case ClusterStep.Propose command -> raft.propose(Bytes.wrap(new byte[command.bytes()]));
            case ClusterStep.Read _ -> server.clients().read(raft);
            case ClusterStep.SaveState _ -> server.saveState();
            case ClusterStep.TakeSnapshot _ -> server.takeSnapshot();
            case ClusterStep.AddVoter add -> raft.addVoter(add.voter());
            case ClusterStep.RemoveVoter remove -> raft.removeVoter(remove.voter());
            case ClusterStep.Transfer transfer -> raft.transferLeadership(transfer.target());
        }
    }
}
