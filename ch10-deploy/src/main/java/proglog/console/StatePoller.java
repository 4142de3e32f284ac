package proglog.console;

import proglog.Bytes;
import proglog.background.BackgroundThread;

/// Polls the cluster while a browser is connected, and publishes each state.
final class StatePoller {

    /// Short enough to show an election as it happens; each poll sends one request to each node.
    private static final long POLL_MILLIS = 250;

    private StatePoller() {}

    /// Starts to poll, until the thread is closed.
    static BackgroundThread start(ClusterView view, StateBroadcaster broadcaster) {
        return BackgroundThread.start(
                "console-watch",
                () -> {
                    while (!Thread.currentThread().isInterrupted()) {
                        broadcaster.awaitPollDue(POLL_MILLIS);
                        broadcaster.publish(event(view.now()));
                    }
                });
    }

    private static Bytes event(ClusterState state) {
        return Bytes.utf8("data: " + ConsoleJson.text(state) + "\n\n");
    }
}
