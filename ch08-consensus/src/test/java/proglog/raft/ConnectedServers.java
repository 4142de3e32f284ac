package proglog.raft;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import proglog.Bytes;

/// Servers whose messages arrive at once and whose disks take no time. For one thread only.
final class ConnectedServers {

    private final Map<String, Raft> servers = new LinkedHashMap<>();
    private final Map<String, List<String>> applied = new LinkedHashMap<>();
    private final List<ReadIndex.Reply> reads = new ArrayList<>();
    private final Set<String> cutOff = new HashSet<>();
    private final List<Message> delivered = new ArrayList<>();
    private long nowMillis;

    /// A cluster of `voters`.
    ConnectedServers(String... voters) {
        for (String voter : voters) {
            start(voter, VoterSet.of(voters));
        }
    }

    void start(String name, VoterSet voters) {
        SplittableRandom random = new SplittableRandom(name.hashCode());
        PersistentState stored = PersistentState.initial(voters);
        servers.put(name, new Raft(name, stored, RaftConfig.DEFAULT, random, nowMillis));
        applied.put(name, new ArrayList<>());
    }

    Raft get(String name) {
        Raft server = servers.get(name);
        if (server == null) {
            throw new IllegalArgumentException("there is no server " + name);
        }
        return server;
    }

    List<String> applied(String name) {
        return applied.getOrDefault(name, List.of());
    }

    List<ReadIndex.Reply> reads() {
        return reads;
    }

    List<Message> deliveredFrom(String name) {
        return delivered.stream().filter(message -> message.from().equals(name)).toList();
    }

    void cutOff(String name) {
        cutOff.add(name);
    }

    void reconnect(String name) {
        cutOff.remove(name);
    }

    /// The server becomes the leader, because it loses patience first.
    Raft elect(String name) {
        Raft server = get(name);
        nowMillis = Math.max(nowMillis, server.wakeAtMillis());
        server.tick(nowMillis);
        settle();
        return server;
    }

    void pass(long millis) {
        long end = nowMillis + millis;
        while (nowMillis < end) {
            nowMillis += 10;
            servers.values().forEach(server -> server.tick(nowMillis));
            settle();
        }
    }

    /// Delivers messages until there are no more.
    void settle() {
        boolean isQuiet = false;
        while (!isQuiet) {
            isQuiet = true;
            for (Raft server : List.copyOf(servers.values())) {
                isQuiet &= !proceed(server);
            }
        }
    }

    private boolean proceed(Raft server) {
        Output output = server.output();
        reads.addAll(output.reads());
        for (LogEntry entry : output.committed()) {
            if (entry.content() instanceof LogEntry.Command command) {
                applied(server.id()).add(command.bytes().toUtf8());
            }
        }
        output.messages().forEach(message -> deliver(server.id(), message));
        server.stored(output);
        return !output.messages().isEmpty() || !output.messagesOnceStored().isEmpty();
    }

    private void deliver(String from, OutgoingMessage message) {
        if (!cutOff.contains(from) && !cutOff.contains(message.to())) {
            delivered.add(message.message());
            get(message.to()).receive(message.message());
        }
    }

    static Bytes command(String text) {
        return Bytes.utf8(text);
    }
}
