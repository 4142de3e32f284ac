package proglog.course;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import proglog.consensus.ClusterNode;
import proglog.consensus.Consensus;
import proglog.consensus.ConsensusConfig;
import proglog.consensus.StateMachine;
import proglog.raft.LogEntry;
import proglog.raft.Message;
import proglog.raft.RaftServer;
import proglog.raft.RequestVote;

/// The engine `course` as a reader has it: around the model answer of Raft from an empty class.
@Tag("seconds")
final class EngineContractTest extends RaftContract.WithChanges {

    private static final Path ANSWER = Path.of("../../ch08-consensus/answer");

    @TempDir static Path shared;
    private static URLClassLoader answer;

    private final Queue<Consumer<RaftServer>> script = new ConcurrentLinkedQueue<>();
    private Path folder = Path.of("");

    /// The server `a`, which gets the inputs of the script with its ticks.
    private record Scripted(RaftServer server, Queue<Consumer<RaftServer>> script)
            implements RaftServer {
        @Override
        public void tick() {
            Objects.requireNonNullElse(script.poll(), (Consumer<RaftServer>) RaftServer::tick)
                    .accept(server);
        }

        @Override
        public void receive(Message message) {
            server.receive(message);
        }

        @Override
        public boolean propose(LogEntry.Content content) {
            return server.propose(content);
        }
    }

    @BeforeAll
    static void compileTheAnswer() throws IOException {
        String classPath =
                Workspace.classPath(RaftServer.class).stream()
                        .map(Path::toString)
                        .collect(Collectors.joining(File.pathSeparator));
        String source = ANSWER.resolve("mylog/raft/MyRaft.java").toString();
        String[] words = {
            "-cp", classPath, "-sourcepath", ANSWER.toString(), "-d", shared.toString(), source
        };
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, words)).isZero();
        answer =
                new URLClassLoader(
                        new URL[] {shared.toUri().toURL()}, RaftServer.class.getClassLoader());
    }

    @AfterAll
    static void closeTheAnswer() throws IOException {
        answer.close();
    }

    @Override
    protected Consensus<Long> start(StateMachine<Long> machine, Path folder) throws IOException {
        this.folder = folder;
        ClusterNode a = Engines.localNodes("a").getFirst();
        script.add(server ->
                IntStream.rangeClosed(0, 2 * RaftServer.ELECTION_TICKS)
                        .forEach(_ -> server.tick()));
        return Engines.start(
                (start, host) -> new Scripted(ReadersRaft.construct(answer, start, host), script),
                config(a, Duration.ofSeconds(2)).withFounders(List.of(a)),
                certs(),
                machine);
    }

    @Override
    protected Consensus<Long> startOther(ClusterNode self, StateMachine<Long> machine)
            throws IOException {
        return Engines.start(
                (start, host) -> ReadersRaft.construct(answer, start, host),
                config(self, Duration.ofSeconds(10)),
                certs(),
                machine);
    }

    private ConsensusConfig config(ClusterNode self, Duration electionTimeout) {
        return ConsensusConfig.of(self, folder.resolve(self.name()))
                .withElectionTimeout(electionTimeout);
    }

    private static Path certs() throws IOException {
        return Engines.certificates(shared.resolve("certs"));
    }

    @Override
    protected void stallOther() {} // it has not started

    @Override
    protected void depose() {
        long later = raft.leadership().term() + 1;
        script.add(server -> server.receive(new RequestVote.Reply(later, "b", false)));
    }
}
