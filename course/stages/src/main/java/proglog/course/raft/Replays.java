package proglog.course.raft;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import proglog.raft.RaftServer;
import proglog.raft.sim.RaftStage;
import proglog.raft.sim.Simulator;

/// Tells runs of a Raft from an empty class, and replays them for a debugger.
///
/// @param beforeTheStep gets the server that the last step of a replay is about to happen to
public record Replays(RaftServer.Factory factory, Consumer<RaftServer> beforeTheStep) {

    // In `./learn run 8r 8t harm`, a code also stands for the stages that were split off it.
    private static final Map<String, String> CODES =
            Map.of(
                    "8r",
                    "elections",
                    "8s",
                    "commit",
                    "8t",
                    "old-entries",
                    "8u",
                    "crashes",
                    "8v",
                    "membership",
                    "8w",
                    "send-snapshots");
    private static final int SEEDS = 2000;
    private static final String USAGE =
            """
            usage: ./learn run STAGE            a story that shows what the stage adds
                   ./learn run STAGE RUN        the story of a run: a seed, or a script's name
                   ./learn run STAGE RUN STEP   replays it up to that step, for a debugger
                   ./learn run STAGE search     looks for a mistake with 2000 seeds
                   ./learn run STAGE harm       the same, but goes on after a broken rule
            STAGE is a stage of your Raft, such as elections, and says what may go wrong.\
            """;

    static Path writePage(Simulator.Run run) throws IOException {
        Path page = Files.createDirectories(Path.of("target")).resolve("raft-story.html");
        return Files.writeString(page, run.page()).toAbsolutePath();
    }

    /// Does what `arguments` say, and returns the exit code: 0 if the Raft is right in these runs,
    /// 1 if it is not, and 2 for wrong arguments.
    public int run(String... arguments) throws IOException {
        List<String> words = withoutCode(List.of(arguments));
        Optional<RaftStage> stage = RaftStage.called(words.getFirst());
        if (stage.isEmpty()
                || words.size() > 3
                || (words.size() == 3 && !words.get(2).matches("\\d{1,9}"))) {
            System.err.println(USAGE);
            return 2;
        }
        Simulator simulator = stage.get().simulator(factory);
        String name = words.size() > 1 ? words.get(1) : stage.get().example();
        try {
            Optional<Simulator.Run> run = silently(() -> find(simulator, name));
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

    // A code overrules the stage that ./learn has put before it, and by itself asks for a search.
    private static List<String> withoutCode(List<String> given) {
        if (given.isEmpty()) {
            return List.of(RaftStage.ELECTIONS.toString());
        }
        int first = given.size() > 1 && CODES.containsKey(given.get(1)) ? 1 : 0;
        List<String> words = new ArrayList<>(given.subList(first, given.size()));
        if (words.size() == 1 && CODES.containsKey(words.getFirst())) {
            words.add("search");
        }
        words.set(0, CODES.getOrDefault(words.getFirst(), words.getFirst()));
        return List.copyOf(words);
    }

    private static Optional<Simulator.Run> find(Simulator simulator, String name) {
        return switch (name) {
            case "search" ->
                    simulator
                            .findInScripts()
                            .or(() -> simulator.findInSeeds(SEEDS))
                            .or(simulator::findInCombinations);
            case "harm" -> simulator.untilHarm().findInSeeds(SEEDS);
            default -> Optional.of(simulator.run(name));
        };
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
