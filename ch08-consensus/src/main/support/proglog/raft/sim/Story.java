package proglog.raft.sim;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A run, told step by step. Immutable.
///
/// @param beginning the servers before the first step
/// @param frames what happened, in order
/// @param faultless how many of them it took until everything worked
/// @param violation what was wrong in the end, if anything was
record Story(
        Setup setup,
        List<ServerView> beginning,
        List<StoryFrame> frames,
        int faultless,
        Optional<PropertyViolation> violation) {

    private static final int STEPS_OF_RECOVERY = 30;

    static Story of(FailedRun run) {
        int most = Math.min(run.recovery().size(), STEPS_OF_RECOVERY);
        List<TimedStep> steps = new ArrayList<>(run.steps());
        steps.addAll(run.recovery().subList(0, most));
        return tell(run.setup(), steps, run.steps().size(), Optional.of(run.violation()));
    }

    /// A run in which nothing was wrong.
    static Story of(Setup setup, List<TimedStep> steps) {
        return tell(setup, steps, steps.size(), Optional.empty());
    }

    private static Story tell(
            Setup setup,
            List<TimedStep> steps,
            int faultless,
            Optional<PropertyViolation> violation) {
        SimulatedCluster cluster = new SimulatedCluster(setup);
        List<ServerView> beginning = views(cluster);
        List<StoryFrame> frames = new ArrayList<>();
        for (TimedStep step : steps) {
            frames.add(frame(cluster, step));
        }
        return new Story(setup, beginning, List.copyOf(frames), faultless, violation);
    }

    private static StoryFrame frame(SimulatedCluster cluster, TimedStep timed) {
        SimulatedServer server = cluster.server(timed.step().server());
        ServerView before = ServerView.of(server);
        try {
            cluster.perform(timed);
        } catch (PropertyViolation _) {
            // the end of the story, which has it already
        }
        List<String> sentences =
                new ArrayList<>(new Narrator(before, ServerView.of(server)).tell(timed.step()));
        sentences.addAll(server.clients().takeAnswers());
        return new StoryFrame(timed.step(), String.join(" ", sentences), views(cluster));
    }

    private static List<ServerView> views(SimulatedCluster cluster) {
        return cluster.servers().stream().map(ServerView::of).toList();
    }
}
