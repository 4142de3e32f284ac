package mylog.raft;

import proglog.raft.LogEntry;
import proglog.raft.Message;
import proglog.raft.RaftServer;

/// One server of Raft, in a design of your own. The lesson is `ch08-consensus/README.md`.
public final class MyRaft implements RaftServer {

    public MyRaft(Start start, Host host) {
        throw new UnsupportedOperationException("stage elections");
    }

    @Override
    public void tick() {
        throw new UnsupportedOperationException("stage elections");
    }

    @Override
    public void receive(Message message) {
        throw new UnsupportedOperationException("stage elections");
    }

    @Override
    public boolean propose(LogEntry.Content content) {
        throw new UnsupportedOperationException("stage replication");
    }
}
