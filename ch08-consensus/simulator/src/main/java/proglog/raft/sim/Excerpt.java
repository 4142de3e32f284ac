package proglog.raft.sim;

import java.util.Comparator;
import java.util.List;

/// Chooses the steps that matter most in a story that is too long to read. Immutable.
///
/// Some mistakes need four elections to show, and most steps of those only carry messages. First
/// come the step that breaks a rule and the last one, then those that change a log, a leader or
/// what is committed. Votes are told if two leaders are the harm, and the latest of the rest if the
/// harm has no such cause.
record Excerpt(Story story) {

    private static final int MOST_STEPS = 30;

    private enum Weight {
        FAULT,
        TURN,
        VOTE,
        OTHER
    }

    /// The places of the frames that are left when repeats are folded. A run without a mistake is
    /// told whole.
    List<Integer> unfolded() {
        return Repeats.told(
                        story.frames().stream().map(StoryFrame::text).toList(),
                        step ->
                                story.violation().isEmpty()
                                        || step == story.marked()
                                        || step == story.faultless()
                                        || step == story.prelude())
                .stream()
                .filter(step -> step >= story.prelude())
                .toList();
    }

    /// The places of the frames that are chosen from those, in order.
    List<Integer> steps() {
        List<Integer> unfolded = unfolded();
        int all = unfolded.size();
        return unfolded.stream()
                .filter(step -> all <= MOST_STEPS || weight(step).compareTo(lightest()) <= 0)
                .sorted(Comparator.comparing(this::weight).thenComparing(Comparator.reverseOrder()))
                .limit(story.violation().map(Excerpt::mostSteps).orElse(all))
                .sorted()
                .toList();
    }

    // The ending of a run without progress says who waits for what, so its steps matter less.
    private static int mostSteps(PropertyViolation violation) {
        return violation.property() == RaftProperty.RECOVERY ? MOST_STEPS * 2 / 3 : MOST_STEPS;
    }

    private Weight lightest() {
        return switch (story.violation()
                .map(PropertyViolation::property)
                .orElse(RaftProperty.RECOVERY)) {
            case LEADER_APPEND_ONLY, LOG_MATCHING, LEADER_COMPLETENESS, STATE_MACHINE_SAFETY ->
                    Weight.TURN;
            case ELECTION_SAFETY -> Weight.VOTE;
            case LINEARIZABILITY, RECOVERY, NO_FAILURE, FIGURE_2, ECONOMY -> Weight.OTHER;
        };
    }

    private Weight weight(int step) {
        StoryFrame frame = story.frames().get(step);
        int server = story.setup().servers().indexOf(frame.step().server());
        ServerView after = frame.servers().get(server);
        ServerView before = story.before(step).get(server);
        if (step == story.frames().size() - 1 || step == story.marked()) {
            return Weight.FAULT;
        }
        if (isTurn(before, after) || frame.isOfAnEarlierStay()) {
            return Weight.TURN;
        }
        boolean hasVoted =
                !after.votedFor().isEmpty()
                        && (after.term() > before.term()
                                || !after.votedFor().equals(before.votedFor()));
        return hasVoted ? Weight.VOTE : Weight.OTHER;
    }

    private static boolean isTurn(ServerView before, ServerView after) {
        return before.isUp() != after.isUp()
                || (after.leads() && !before.leads())
                || before.discarded() != after.discarded()
                || !before.entries().equals(after.entries())
                || (after.leads() && before.commitIndex() != after.commitIndex());
    }
}
