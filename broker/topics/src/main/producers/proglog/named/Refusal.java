package proglog.named;

/// Why a leader rejects a batch with a [Stamp]. Callers see these as [Partition.Refusal].
enum Refusal {
    GAP("the producer's batch does not follow its last one"),
    OLD_EPOCH("the producer has a later epoch"),
    FORGOTTEN("the log does not remember the producer"),
    NO_TRANSACTION("the producer has no open transaction in the partition"),
    TOO_MANY_ABORTS(
            "the partition has a million runs of aborted records: trim or compact the topic, or"
                    + " give it a retention");

    private final String text;

    Refusal(String text) {
        this.text = text;
    }

    Rejection rejection() {
        return new Rejection("PRODUCER_" + name(), text);
    }

    IllegalArgumentException exception() {
        return rejection().exception();
    }
}
