package proglog.kafkasuites.standin;

/// The nodes of a test have not started.
public final class StartFailure extends RuntimeException {

    StartFailure(Throwable cause) {
        super("the nodes have not started", cause);
    }
}
