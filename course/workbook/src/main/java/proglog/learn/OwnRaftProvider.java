package proglog.learn;

import java.nio.file.Path;
import java.util.Map;

/// Offers the reader's Raft to the production server, whose engine `course` looks for a provider of
/// `RaftCore.Factory`.
final class OwnRaftProvider {

    private static final String PROVIDER =
            """
            import proglog.raft.*;

            public final class MyRaftProvider implements RaftCore.Factory {
                public RaftCore start(String id, PersistentState stored, RaftConfig config,
                        java.util.random.RandomGenerator random, long now) {
                    return RaftDriver.of(mylog.raft.MyRaft::new).start(id, stored, config, random, now);
                }
            }
            """;

    private OwnRaftProvider() {}

    /// Writes the provider into `folder`, and returns that folder for a node's class path.
    static Path writeTo(ClassPath project, Path folder) {
        try (Compilation compilation = Compilation.on(project)) {
            compilation
                    .compile(Map.of("MyRaftProvider.java", PROVIDER), folder)
                    .ifPresent(error -> {
                        throw new StuckException(
                                "MyRaft and its constructor must be public, as in the starter: "
                                        + error.inOneLine());
                    });
        }
        ProjectFiles.NONE
                .with("META-INF/services/proglog.raft.RaftCore$Factory", "MyRaftProvider\n")
                .writeTo(folder);
        return folder;
    }
}
