package proglog.consensus.jraft;

/// What carries an [RpcStream]'s requests to another node, in order, until it breaks. For many
/// threads, but one at a time sends.
interface Carrier {

    /// Sends `request` without waiting. If that fails, the [Listener] hears of it.
    void send(RpcFrame request);

    boolean isBroken();

    /// Breaks it, and tells the listener.
    void fail(Throwable failure);

    /// Hears of a carrier's events, on any thread.
    interface Listener {

        void answered(RpcFrame answer);

        /// No request on `carrier` will be answered. It may be told more than once.
        void broke(Carrier carrier, Throwable failure);
    }
}
