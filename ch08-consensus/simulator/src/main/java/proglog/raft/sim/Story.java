package proglog.raft.sim;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import proglog.raft.Message;

/// A run, told step by step. Immutable.
///
/// @param beginning the servers before the first step
/// @param steps what happened, in order
/// @param frames the same as it is told, without the ticks that had no effect
/// @param faultless how many of them it took until everything worked
/// @param violation what was wrong in the end, if anything was
/// @param end the servers after the last step. A run without progress goes on beyond its frames
/// @param prelude how many frames only set the scene, so that a terminal leaves them out
/// @param epilogue what is said after the steps, or nothing
record Story(
        Setup setup,
        List<ServerView> beginning,
        List<TimedStep> steps,
        List<StoryFrame> frames,
        int faultless,
        Optional<PropertyViolation> violation,
        List<ServerView> end,
        int prelude,
        String epilogue) {

    static final int TOLD = 40; // steps of a run in which nothing is wrong

    private static final int STEPS_OF_RECOVERY = 150;

    static Story of(FailedRun run) {
        List<TimedStep> steps = new ArrayList<>(run.steps());
        steps.addAll(run.recovery());
        return tell(run.setup(), steps, told(run.steps()), Optional.of(run.violation()));
    }

    /// A run in which nothing was wrong.
    static Story of(Setup setup, List<TimedStep> steps) {
        return tell(setup, steps, told(steps), Optional.empty());
    }

    static Story beginningOf(Setup setup, List<TimedStep> steps) {
        return beginningOf(setup, steps, TOLD);
    }

    /// The first steps of a run in which nothing was wrong.
    static Story beginningOf(Setup setup, List<TimedStep> steps, int mostSteps) {
        int end = 0;
        for (int told = 0; end < steps.size() && told < mostSteps; end++) {
            told += steps.get(end).isQuiet() ? 0 : 1;
        }
        int untold = told(steps.subList(end, steps.size()));
        return of(setup, steps.subList(0, end))
                .endingWith(
                        untold == 0
                                ? ""
                                : "The run has %s more steps. What follows is the state so far."
                                        .formatted(untold));
    }

    /// This story, told from the frame at `place` on.
    Story from(int place) {
        return new Story(
                setup, beginning, steps, frames, faultless, violation, end, place, epilogue);
    }

    Story endingWith(String words) {
        return new Story(
                setup, beginning, steps, frames, faultless, violation, end, prelude, words);
    }

    private static int told(List<TimedStep> steps) {
        return (int) steps.stream().filter(step -> !step.isQuiet()).count();
    }

    /// The place of the first frame that breaks a rule; the number of frames if none does.
    int marked() {
        return (int) frames.stream().takeWhile(frame -> frame.breach().isEmpty()).count();
    }

    /// The servers before the frame at `place`.
    List<ServerView> before(int place) {
        return place == 0 ? beginning : frames.get(place - 1).servers();
    }

    /// Which server waits for what, if the run ends without progress.
    List<String> waits() {
        return violation.filter(one -> one.property() == RaftProperty.RECOVERY).isPresent()
                ? Waits.of(end, steps, setup.subject().scope())
                : List.of();
    }

    private static Story tell(
            Setup setup,
            List<TimedStep> steps,
            int faultless,
            Optional<PropertyViolation> violation) {
        SimulatedCluster cluster = new SimulatedCluster(setup, true);
        List<ServerView> beginning = views(cluster);
        List<StoryFrame> frames = new ArrayList<>();
        for (TimedStep step : steps) {
            if (step.isQuiet() || frames.size() >= faultless + STEPS_OF_RECOVERY) {
                perform(cluster, step);
            } else {
                frames.add(frame(cluster, step));
            }
        }
        return new Story(
                setup,
                beginning,
                List.copyOf(steps),
                withEarlierStays(frames),
                faultless,
                violation,
                views(cluster),
                0,
                "");
    }

    // By identity, since the server may send an equal message from its new disk.
    private static List<StoryFrame> withEarlierStays(List<StoryFrame> frames) {
        IdentityHashMap<Message, Integer> firstArrivals = new IdentityHashMap<>();
        Map<String, Integer> newDisks = new HashMap<>();
        List<StoryFrame> told = new ArrayList<>();
        for (StoryFrame frame : frames) {
            if (frame.step() instanceof ClusterStep.ReplaceDisk(String server)) {
                newDisks.put(server, told.size());
            }
            boolean isEarlier =
                    frame.step() instanceof ClusterStep.Deliver deliver
                            && firstArrivals.computeIfAbsent(deliver.message(), _ -> told.size())
                                    < newDisks.getOrDefault(frame.from(), 0);
            told.add(isEarlier ? frame.ofAnEarlierStay() : frame);
        }
        return List.copyOf(told);
    }

    private static void perform(SimulatedCluster cluster, TimedStep step) {
        try {
            cluster.perform(step);
        } catch (PropertyViolation _) {
            // the end of the story, which has it already
        }
    }

    private static StoryFrame frame(SimulatedCluster cluster, TimedStep timed) {
        SimulatedServer server = cluster.server(timed.step().server());
        ServerView before = ServerView.of(server);
        perform(cluster, timed);
        Move move = server.move().orElseThrow();
        List<String> sentences =
                new ArrayList<>(
                        new Narrator(before, ServerView.of(server), move).tell(timed.step()));
        sentences.addAll(server.clients().takeAnswers());
        return new StoryFrame(
                timed.step(),
                Repeats.fold(String.join(" ", sentences)),
                move.breach(),
                views(cluster));
    }

    private static List<ServerView> views(SimulatedCluster cluster) {
        return cluster.servers().stream().map(ServerView::of).toList();
    }
}
