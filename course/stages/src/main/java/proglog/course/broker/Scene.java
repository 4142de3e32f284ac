package proglog.course.broker;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import proglog.course.Story;

/// A script for the reader's clients, which has to end well with each of some kinds of accident.
/// Immutable.
record Scene(String name, Layout layout, Consumer<Run> script, List<Blow> kinds) {

    /// Three nodes with two partitions: `eve` goes to `orders-0`, and `ann` to `orders-1`.
    static final Layout SHOP = Layout.ofNodes(3).withTopic("orders", 2);

    private static final int STORMS = Integer.getInteger("proglog.course.storms", 5);

    /// How a run has ended.
    ///
    /// @param possible the accidents that can strike its requests, if it was calm
    record Ending(Optional<Story> failure, List<Accident> possible) {}

    Scene(String name, Layout layout, Consumer<Run> script, Blow... kinds) {
        this(name, layout, script, List.of(kinds));
    }

    /// Throws the story of the first run that breaks a rule. The simplest runs come first.
    static void check(Broker broker, List<Scene> scenes) {
        List<Ending> calm =
                scenes.stream().map(scene -> scene.require(broker, Accident.NONE)).toList();
        for (Blow kind : Blow.values()) {
            for (int i = 0; i < scenes.size(); i++) {
                for (Accident accident : scenes.get(i).accidents(kind, calm.get(i))) {
                    scenes.get(i).require(broker, accident);
                }
            }
        }
    }

    private List<Accident> accidents(Blow kind, Ending calm) {
        if (kind == Blow.STORM && kinds.contains(kind)) {
            return IntStream.rangeClosed(1, STORMS)
                    .mapToObj(seed -> new Accident(kind, seed, 0))
                    .toList();
        }
        return calm.possible().stream().filter(accident -> accident.kind() == kind).toList();
    }

    private Ending require(Broker broker, Accident accident) {
        Ending ending = play(broker, accident, _ -> {});
        if (ending.failure().isPresent()) {
            throw withOneCopy(broker, accident).orElse(ending.failure().get());
        }
        return ending;
    }

    // Many late copies find a mistake in one run, and a single one tells it best.
    private Optional<Story> withOneCopy(Broker broker, Accident accident) {
        return IntStream.rangeClosed(1, accident.kind() == Blow.LATE ? Nemesis.MOST_COPIES : 0)
                .mapToObj(moment -> new Accident(accident.kind(), accident.number(), moment))
                .flatMap(single -> play(broker, single, _ -> {}).failure().stream())
                .findFirst();
    }

    /// @param prepare gets the run before it begins
    Ending play(Broker broker, Accident accident, Consumer<Run> prepare) {
        // Virtual threads take turns without waiting for the operating system's scheduler.
        FutureTask<Ending> task = new FutureTask<>(() -> perform(broker, accident, prepare));
        Thread.ofVirtual().name("scene").start(task);
        try {
            return task.get();
        } catch (InterruptedException _) {
            task.cancel(true);
            Thread.currentThread().interrupt();
            throw new Story(
                    "The run does not end.",
                    List.of(),
                    "Does a loop of yours neither call nor sleep, or catch an Error?\n"
                            + replay(accident));
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException own ? own : new IllegalStateException(e);
        }
    }

    private Ending perform(Broker broker, Accident accident, Consumer<Run> prepare) {
        long seed = accident.kind() == Blow.STORM ? 31L * name.hashCode() + accident.number() : 0;
        try (Simulation world = new Simulation(broker, layout, seed)) {
            Run run = new Run(world, accident, kinds);
            try {
                prepare.accept(run);
                run.begin();
                script.accept(run);
                return new Ending(Optional.empty(), run.nemesis.possible());
            } catch (Breach | RuntimeException | StackOverflowError e) {
                Breach breach = Breach.of("A client", e);
                breach.requireWritten();
                String cause =
                        run.nemesis.summary().isEmpty()
                                ? ""
                                : "\nIt takes one accident. " + run.nemesis.summary();
                Story story =
                        new Story(
                                breach.getMessage() + cause,
                                run.steps(),
                                breach.advice() + "\n" + replay(accident));
                return new Ending(Optional.of(story), List.of());
            }
        }
    }

    private String replay(Accident accident) {
        return "To see every request: ./learn run 11 %s %s".formatted(name, accident.words());
    }
}
