package proglog.bench.cluster;

import java.io.IOException;

/// The reason why a follower misses appends.
enum FollowerOutage {
    /// Its process is paused, like a machine that is migrated, and resumed.
    PAUSED("", "that stood still") {
        @Override
        void begin(BenchNode node) throws IOException, InterruptedException {
            node.process().control().signal("STOP");
        }

        @Override
        void end(BenchNode node) throws IOException, InterruptedException {
            node.process().control().signal("CONT");
        }
    },
    /// Its process is stopped, and a new one is started without warm code.
    STOPPED("-started", "that was stopped and started") {
        @Override
        void begin(BenchNode node) throws InterruptedException {
            node.stop();
        }

        @Override
        void end(BenchNode node) throws IOException {
            node.restart();
        }
    };

    private final String suffix;
    private final String words;

    FollowerOutage(String suffix, String words) {
        this.suffix = suffix;
        this.words = words;
    }

    abstract void begin(BenchNode node) throws IOException, InterruptedException;

    abstract void end(BenchNode node) throws IOException, InterruptedException;

    /// The name of a figure for this kind of outage.
    String figure(String name) {
        return name + suffix;
    }

    /// Completes "a follower …".
    String words() {
        return words;
    }
}
