package proglog.raft;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import proglog.Bytes;

/// The server `a` of three in a [RaftDriver]. It stores what a leader sends, and does everything
/// else only when the test calls its [#host].
final class ScriptedServer implements RaftServer.WithSnapshots {

    final List<Message> received = new ArrayList<>();
    final List<ReadIndex.Reply> reads = new ArrayList<>();
    final Start start;
    final Host host;
    final RaftDriver raft;
    Predicate<LogEntry.Content> onPropose = _ -> false;
    Runnable onTick = () -> {};
    boolean compacts = true;
    int ticks;

    ScriptedServer() {
        this(PersistentState.initial(ServerStates.VOTERS), RaftConfig.DEFAULT);
    }

    /// Starts at 100 ms.
    ScriptedServer(PersistentState disk, RaftConfig config) {
        List<Start> starts = new ArrayList<>();
        List<Host> hosts = new ArrayList<>();
        Factory factory =
                (given, outside) -> {
                    starts.add(given);
                    hosts.add(outside);
                    return this;
                };
        var random = new SplittableRandom(0);
        this.raft = (RaftDriver) RaftDriver.of(factory).start("a", disk, config, random, 100);
        this.start = starts.getLast();
        this.host = hosts.getLast();
    }

    @Override
    public void tick() {
        ticks++;
        onTick.run();
    }

    @Override
    public void receive(Message message) {
        received.add(message);
        if (message.term() > raft.currentTerm()) {
            host.writeTerm(message.term(), "");
        }
        if (message instanceof AppendEntries request) {
            host.writeEntries(request.entries());
        }
    }

    @Override
    public boolean propose(LogEntry.Content content) {
        return onPropose.test(content);
    }

    @Override
    public void compact(long index, Bytes state) {
        if (compacts) {
            host.writeSnapshot(raft.snapshot(index, state));
        }
    }

    /// Wins the next term, and stores its first entry.
    void lead() {
        host.writeTerm(raft.currentTerm() + 1, "a");
        pass(1);
        onPropose = this::write;
        write(new LogEntry.Blank());
        settle();
    }

    /// Writes the next entry, and returns true.
    boolean write(LogEntry.Content content) {
        long index = raft.log().lastIndex() + 1;
        host.writeEntries(List.of(new LogEntry(index, raft.currentTerm(), content)));
        return true;
    }

    /// Applies the next entry.
    void commit() {
        host.apply(raft.log().get(raft.activity().applied() + 1));
    }

    void pass(int count) {
        for (int i = 0; i < count; i++) {
            raft.tick(raft.wakeAtMillis());
        }
    }

    /// Stores all that is written, and returns the messages that leave the node.
    List<OutgoingMessage> settle() {
        List<OutgoingMessage> sent = new ArrayList<>();
        for (int i = 0; i < 2; i++) {
            Output output = raft.output();
            raft.stored(output);
            sent.addAll(output.messages());
            reads.addAll(output.reads());
        }
        return sent;
    }
}
