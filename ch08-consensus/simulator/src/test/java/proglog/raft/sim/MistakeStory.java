package proglog.raft.sim;

/// The shortest run that shows what is wrong, as a message.
final class MistakeStory extends AssertionError {

    private static final long serialVersionUID = 1;

    MistakeStory(String told) {
        super(told);
    }
}
