package proglog.course.exam;

/// The node has done something wrong, so its counts mean nothing.
final class BrokenPromise extends RuntimeException {

    private static final long serialVersionUID = 1L;

    BrokenPromise(String story) {
        super(story);
    }
}
