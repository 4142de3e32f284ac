package proglog.torture.transactions;

import java.util.Random;

/// How a producer means to end a transaction, after the first half of its writes.
enum Ending {
    /// It sends the rest, and commits.
    COMMIT(0, "meant to commit"),
    /// It sends the rest, and aborts while batches may be in flight.
    ABORT(150, "meant to abort"),
    /// A successor with the same id starts. Then the zombie sends the rest, and commits.
    FENCED(40, "of a zombie"),
    /// It sends the rest and commits while a successor starts.
    RACE(20, "that raced with a successor"),
    /// It waits about as long as the timeout, sends the rest, and commits.
    OVERSTAY(5, "that raced with their timeout"),
    /// It sends the rest and crashes. Its id is never used again, so only the timeout helps.
    ABANDON(5, "abandoned");

    private final int perThousand;
    private final String words;

    Ending(int perThousand, String words) {
        this.perThousand = perThousand;
        this.words = words;
    }

    static Ending choose(Random random) {
        int left = random.nextInt(1000);
        for (Ending ending : values()) {
            left -= ending.perThousand;
            if (left < 0) {
                return ending;
            }
        }
        return COMMIT;
    }

    String words() {
        return words;
    }
}
