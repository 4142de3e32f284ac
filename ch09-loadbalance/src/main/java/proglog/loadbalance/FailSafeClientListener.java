package proglog.loadbalance;

import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.LogRecord;

/// Logs what a listener throws, so that it costs no record and no result. Immutable.
record FailSafeClientListener(ClientListener listener) implements ClientListener {

    private static final Logger logger = LoggerFactory.getLogger(FailSafeClientListener.class);

    @Override
    public void appended(int records, Duration time) {
        tell(() -> listener.appended(records, time));
    }

    @Override
    public void failed(int records, RuntimeException failure) {
        tell(() -> listener.failed(records, failure));
    }

    @Override
    public void consumed(LogRecord record) {
        tell(() -> listener.consumed(record));
    }

    private static void tell(Runnable event) {
        try {
            event.run();
        } catch (Throwable failure) { // other languages of the JVM throw checked exceptions, too
            logger.warn("a ClientListener has failed; the client continues", failure);
        }
    }
}
