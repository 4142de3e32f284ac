package mylog.raft;

import java.io.IOException;
import proglog.course.raft.Replays;
import proglog.raft.RaftServer;

/// `./learn run elections [RUN [STEP]]`: your Raft in the simulator. An IDE can debug this class.
public final class Main {

    public static void main(String[] args) throws IOException {
        System.exit(new Replays(MyRaft::new, Main::beforeTheStep).run(args));
    }

    /// A replay calls this once, with the server that the chosen step is about to happen to.
    private static void beforeTheStep(RaftServer server) {
        IO.println("before the step: " + server); // put your breakpoint here
    }
}
