package proglog.topics.cluster;

/// Shows a thread's [Mandate] without a catalogue.
public final class CurrentMandate {

    private CurrentMandate() {}

    /// The check that the catalogue would run for a change that this thread makes now.
    public static Runnable checkBeforeAChange() {
        return Mandate.current();
    }
}
