package proglog.raft;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import proglog.Bytes;

/// Three whole servers in virtual time, whose disks take no time. It tells each change of a role,
/// and each command that is applied. For one scene.
final class ClusterScene {

    private static final RaftConfig CONFIG = new RaftConfig(1000, 100, 16, false);
    private static final int TICK_MILLIS = 10; // also the time that a message takes

    private final List<String> lines;
    private final List<Raft> servers = new ArrayList<>();
    private final Map<String, String> standing = new HashMap<>();
    private List<OutgoingMessage> underWay = new ArrayList<>();
    private String cutOff = "";
    private long nowMillis;

    ClusterScene(List<String> lines) {
        this.lines = lines;
        VoterSet voters = VoterSet.of("a", "b", "c");
        var random = new SplittableRandom(1);
        for (String name : voters.servers()) {
            Raft server =
                    new Raft(name, PersistentState.initial(voters), CONFIG, random.split(), 0);
            servers.add(server);
            standing.put(name, standing(server));
        }
    }

    void partition() {
        pass(2000);
        Raft old = leader();
        propose(old, "red");
        cutOff(old);
        propose(old, "green");
        pass(2000);
        propose(leader(), "blue");
        reconnect();
        pass(3000);
    }

    void snapshot() {
        pass(2000);
        Raft leader = leader();
        cutOff(servers.get((servers.indexOf(leader) + 1) % servers.size()));
        propose(leader, "red");
        propose(leader, "green");
        long index = leader.commitIndex();
        leader.compact(leader.snapshot(index, Bytes.utf8("the state after red and after green")));
        tell("`%s` replaces its log up to index %s by a snapshot".formatted(leader.id(), index));
        reconnect();
        pass(500);
        propose(leader, "blue");
    }

    private Raft leader() {
        return servers.stream()
                .filter(server -> server.role() == RaftRole.LEADER)
                .max(Comparator.comparingLong(Raft::currentTerm))
                .orElseThrow(() ->
                        new IllegalStateException("no server leads; ./learn check 8 says more"));
    }

    private void propose(Raft server, String value) {
        tell("a client asks `%s` to append %s".formatted(server.id(), value));
        server.propose(Bytes.utf8(value));
        pass(100);
    }

    private void cutOff(Raft server) {
        cutOff = server.id();
        tell("the network cuts `%s` off".formatted(cutOff));
    }

    private void reconnect() {
        tell("the network connects `%s` again".formatted(cutOff));
        cutOff = "";
    }

    private void pass(long millis) {
        for (long end = nowMillis + millis; nowMillis < end; nowMillis += TICK_MILLIS) {
            List<OutgoingMessage> arriving = underWay;
            underWay = new ArrayList<>();
            for (Raft server : servers) {
                server.tick(nowMillis);
                arriving.stream()
                        .filter(sent -> sent.to().equals(server.id()))
                        .filter(sent -> !List.of(sent.to(), sent.message().from()).contains(cutOff))
                        .forEach(sent -> deliver(sent.message(), server));
                proceed(server);
            }
        }
    }

    private void deliver(Message message, Raft server) {
        if (message instanceof InstallSnapshot part) {
            tell("`%s` gets the part \"%s\"".formatted(server.id(), part.data().toUtf8()));
        }
        server.receive(message);
    }

    private void proceed(Raft server) {
        Output output = server.output();
        server.stored(output);
        underWay.addAll(output.messages());
        String now = standing(server);
        if (!now.equals(standing.put(server.id(), now))) {
            tell(now);
        }
        output.snapshot()
                .ifPresent(snapshot ->
                        tell(
                                "`%s` installs \"%s\""
                                        .formatted(server.id(), snapshot.data().toUtf8())));
        for (LogEntry entry : output.committed()) {
            if (entry.content() instanceof LogEntry.Command command) {
                tell("`%s` applies %s".formatted(server.id(), command.bytes().toUtf8()));
            }
        }
    }

    private static String standing(Raft server) {
        String role = server.role().toString().toLowerCase(Locale.ROOT);
        return "`%s` is a %s in term %s".formatted(server.id(), role, server.currentTerm());
    }

    private void tell(String what) {
        lines.add("%5s ms  %s".formatted(nowMillis, what));
    }
}
