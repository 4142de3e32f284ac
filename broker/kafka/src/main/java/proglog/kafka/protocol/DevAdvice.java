package proglog.kafka.protocol;

/// Chooses the advice in a rejection. The node of `proglog dev` has no TLS, no ACL and no file of
/// settings, so the advice for other nodes would mislead its user.
public final class DevAdvice {

    private static final ScopedValue<Boolean> ON_DEV = ScopedValue.newInstance();

    private DevAdvice() {}

    /// Runs `work`, which handles a request to `proglog dev`.
    public static void during(Runnable work) {
        ScopedValue.where(ON_DEV, true).run(work);
    }

    /// The text for the request that the current thread handles.
    public static String choose(String onDev, String elsewhere) {
        return ON_DEV.isBound() ? onDev : elsewhere;
    }
}
