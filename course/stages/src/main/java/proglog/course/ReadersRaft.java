package proglog.course;

import java.lang.reflect.InvocationTargetException;
import proglog.raft.RaftCore;
import proglog.raft.RaftDriver;
import proglog.raft.RaftServer;

/// Finds the reader's Raft. It looks for the class by its name, because the course is compiled
/// without it.
public final class ReadersRaft {

    /// The full name of its class.
    public static final String NAME = "mylog.raft.MyRaft";

    private ReadersRaft() {}

    /// The Raft of the reader's project.
    ///
    /// @param readers any object of a class that the reader wrote
    public static RaftCore.Factory beside(Object readers) {
        ClassLoader loader = readers.getClass().getClassLoader();
        return RaftDriver.of((start, host) -> construct(loader, start, host));
    }

    static RaftServer construct(ClassLoader loader, RaftServer.Start start, RaftServer.Host host) {
        try {
            return Class.forName(NAME, true, loader)
                    .asSubclass(RaftServer.class)
                    .getConstructor(RaftServer.Start.class, RaftServer.Host.class)
                    .newInstance(start, host);
        } catch (InvocationTargetException e) {
            throw e.getCause() instanceof RuntimeException own ? own : new IllegalStateException(e);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(
                    NAME + " must be public, with the public constructor of its starter", e);
        }
    }
}
