package proglog.course.raft;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import proglog.raft.RaftServer;
import proglog.raft.sim.Scope;
import proglog.raft.sim.Simulator;

/// `./learn run 8r`: tells runs of a Raft from an empty class, and replays them for a debugger.
///
/// @param beforeTheStep gets the server that the last step of a replay is about to happen to
public record Replays(RaftServer.Factory factory, Consumer<RaftServer> beforeTheStep) {

    private static final Map<String, Scope> SCOPES =
            Map.of(
                    "8r",
                    Scope.ELECTIONS,
                    "8s",
                    Scope.REPLICATION,
                    "8t",
                    Scope.NEW_LEADERS,
                    "8u",
                    Scope.CRASHES,
                    "8v",
                    Scope.VOTERS,
                    "8w",
                    Scope.SNAPSHOTS);
    private static final int SEEDS = 2000;
    private static final String USAGE =
            """
            usage: ./learn run 8r STAGE RUN        the story of a run: a seed, or a script's name
                   ./learn run 8r STAGE RUN STEP   replays it up to that step, for a debugger
                   ./learn run 8r STAGE            looks for a mistake with 2000 seeds
                   ./learn run 8r STAGE harm       the same, but goes on after a broken rule
            STAGE is 8r, 8s, 8t, 8u, 8v or 8w, and says what may go wrong.\
            """;

    static Simulator simulator(String stage, RaftServer.Factory factory) {
        return Simulator.of(factory, Objects.requireNonNull(SCOPES.get(stage), stage));
    }

    static Path writePage(Simulator.Run run) throws IOException {
        Path page = Files.createDirectories(Path.of("target")).resolve("raft-story.html");
        return Files.writeString(page, run.page()).toAbsolutePath();
    }

    /// Does what `arguments` say, and returns the exit code: 0 if the Raft is right in these runs,
    /// 1 if it is not, and 2 for wrong arguments.
    public int run(String... arguments) throws IOException {
        List<String> words = arguments.length == 0 ? List.of("8r", "1") : List.of(arguments);
        if (!SCOPES.containsKey(words.getFirst()) || words.size() > 3) {
            System.err.println(USAGE);
            return 2;
        }
        Simulator simulator = simulator(words.getFirst(), factory);
        try {
            Optional<Simulator.Run> run = silently(() -> find(simulator, words));
            if (run.isEmpty()) {
                IO.println(SEEDS + " simulations: nothing went wrong");
                return 0;
            }
            tell(run.get(), words);
            return run.get().hasFailed() ? 1 : 0;
        } catch (IllegalArgumentException e) {
            System.err.println(e.getMessage() + "\n" + USAGE);
            return 2;
        }
    }

    private static Optional<Simulator.Run> find(Simulator simulator, List<String> words) {
        if (words.size() == 1) {
            return simulator.findInScripts().or(() -> simulator.findInSeeds(SEEDS));
        }
        return words.get(1).equals("harm")
                ? simulator.untilHarm().findInSeeds(SEEDS)
                : Optional.of(simulator.run(words.get(1)));
    }

    private void tell(Simulator.Run run, List<String> words) throws IOException {
        IO.println(run.text());
        IO.println("%s shows run %s in a browser.".formatted(writePage(run), run.name()));
        if (words.size() == 3) {
            run.replay(Integer.parseInt(words.get(2)), beforeTheStep);
        }
    }

    // A search runs the reader's code thousands of times. Only a replay shows what it prints.
    private static <T> T silently(Supplier<T> search) {
        PrintStream out = System.out;
        System.setOut(new PrintStream(OutputStream.nullOutputStream()));
        try {
            return search.get();
        } finally {
            System.setOut(out);
        }
    }
}
