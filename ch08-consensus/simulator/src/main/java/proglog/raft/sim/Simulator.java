package proglog.raft.sim;

import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import proglog.raft.RaftDriver;
import proglog.raft.RaftServer;

/// The simulator, for a Raft from an empty class. Immutable.
///
/// A run has a name: its seed, or a word if it follows a script. The same name, scope and Raft give
/// the same story.
public final class Simulator {

    private final Subject subject;

    private Simulator(Subject subject) {
        this.subject = subject;
    }

    /// A simulator whose runs end at the first step that breaks a rule.
    static Simulator of(RaftServer.Factory factory, Milestone scope) {
        return new Simulator(new Subject(RaftDriver.of(factory), scope, true));
    }

    /// A simulator whose runs go on after a broken rule, until harm is done.
    public Simulator untilHarm() {
        return new Simulator(new Subject(subject.factory(), subject.scope(), false));
    }

    /// The first scripted run that fails.
    public Optional<Run> findInScripts() {
        return findIn(Simulator::scripts);
    }

    /// A short run that fails, among those that combine all roles, messages and logs. Ask this
    /// last: the other runs tell plainer stories.
    public Optional<Run> findInCombinations() {
        return findIn(Simulator::combinations);
    }

    private Optional<Run> findIn(Function<Subject, Map<String, Script>> scripts) {
        return fromAllOrigins(subject, scripts).entrySet().stream()
                .flatMap(one -> failureOf(one.getKey(), one.getValue()).stream())
                .findFirst();
    }

    /// A short run that fails, among those of the seeds from 0 to below `seeds`, and an eighth as
    /// many with other limits and numbers.
    public Optional<Run> findInSeeds(int seeds) {
        long wide = Setup.FIRST_WIDE_SEED;
        return new SeedRange(random(), 0, seeds - 1L)
                .findMistake()
                .or(() -> new SeedRange(random(), wide, wide + seeds / 8).findMistake())
                .map(failure -> told(String.valueOf(failure.setup().seed()), failure));
    }

    /// The run of this name: what fails in it, or else how it begins.
    public Run run(String name) {
        if (name.matches("\\d{1,18}")) {
            long seed = Long.parseLong(name);
            return Simulation.run(random(), seed)
                    .map(failure -> told(name, Shrinker.shrink(failure)))
                    .orElseGet(() -> new Run(name, Simulation.tell(random(), seed, Story.TOLD)));
        }
        Script script = scriptsSoFar().get(name);
        if (script == null) {
            throw new IllegalArgumentException(
                    "there is no run '%s': give a seed, or one of %s"
                            .formatted(name, named(subject).keySet()));
        }
        return failureOf(name, script).orElseGet(() -> new Run(name, script.story()));
    }

    private Subject random() {
        return subject.at(subject.scope().ofRandomRuns());
    }

    // Of two scripts with one name, that of the later milestone counts.
    private Map<String, Script> scriptsSoFar() {
        Map<String, Script> all = new LinkedHashMap<>();
        for (Milestone earlier : EnumSet.range(Milestone.ELECTIONS, subject.scope())) {
            all.putAll(fromAllOrigins(subject.at(earlier), Simulator::named));
        }
        return all;
    }

    // Each script from each origin, the small numbers first: `late-vote`, `late-vote@1000`.
    private static Map<String, Script> fromAllOrigins(
            Subject subject, Function<Subject, Map<String, Script>> scripts) {
        Map<String, Script> all = new LinkedHashMap<>();
        for (Origin origin : Origin.all(subject.scope().includes(Milestone.SNAPSHOTS))) {
            String suffix = origin.equals(Origin.ZERO) ? "" : "@" + origin.term();
            scripts.apply(subject.from(origin)).forEach((name, one) -> all.put(name + suffix, one));
        }
        return all;
    }

    private static Map<String, Script> scripts(Subject subject) {
        Map<String, Script> all = new LinkedHashMap<>(Probes.of(subject));
        all.putAll(Plays.of(subject));
        all.putAll(Race.of(subject));
        all.putAll(Succession.of(subject));
        all.putAll(Costs.of(subject));
        return all;
    }

    private static Map<String, Script> combinations(Subject subject) {
        Map<String, Script> all = new LinkedHashMap<>(Encounters.of(subject));
        all.putAll(Divergence.of(subject));
        all.putAll(Costs.drawn(subject));
        return all;
    }

    private static Map<String, Script> named(Subject subject) {
        Map<String, Script> all = new LinkedHashMap<>(scripts(subject));
        all.putAll(combinations(subject));
        return all;
    }

    private static Optional<Run> failureOf(String name, Script script) {
        return script.run().map(failure -> new Run(name, script.story(failure)));
    }

    private static Run told(String name, FailedRun failure) {
        return new Run(name, Story.of(failure));
    }

    /// How many ticks five servers are without a leader after theirs has crashed, on average.
    public double ticksToElect() {
        return ElectionTime.meanTicks(subject);
    }

    /// One run, as a story. Immutable.
    public static final class Run {

        private final String name;
        private final Story story;

        private Run(String name, Story story) {
            this.name = name;
            this.story = story;
        }

        public String name() {
            return name;
        }

        public boolean hasFailed() {
            return story.violation().isPresent();
        }

        /// The number of the step that is marked, or else of the last one.
        public int markedStep() {
            return Math.min(story.marked() + 1, story.frames().size());
        }

        /// The story for a terminal.
        public String text() {
            return Ladder.draw(story);
        }

        /// The story for a browser.
        public String page() {
            return StoryPage.write(story);
        }

        /// Lets the story happen again on this thread, up to and with the step of this number.
        ///
        /// @param before gets the server that this step happens to, just before it does
        public void replay(int number, Consumer<RaftServer> before) {
            if (number < 1 || number > story.frames().size()) {
                throw new IllegalArgumentException(
                        "there is no step %s: the story has the steps 1 to %s"
                                .formatted(number, story.frames().size()));
            }
            SimulatedCluster cluster = new SimulatedCluster(story.setup());
            List<TimedStep> steps = story.steps();
            int reached = 0;
            for (int i = 0; reached < number; i++) {
                ClusterStep step = steps.get(i).step();
                if (!(step instanceof ClusterStep.Tick)
                        && ++reached == number
                        && cluster.server(step.server()).raft() instanceof RaftDriver driver) {
                    before.accept(driver.activity().server());
                }
                try {
                    cluster.perform(steps.get(i));
                } catch (PropertyViolation _) {
                    return; // the end of the story, which has it already
                }
            }
        }
    }
}
