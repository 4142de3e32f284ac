package proglog.consensus.jraft.rpc;

/// What carries an [RpcStream]'s requests to another node, in order, until it breaks. Thread-safe,
/// but one thread at a time sends.
interface RpcTransport {

    /// Sends `request` without waiting. If that fails, the [Listener] hears of it.
    void send(RpcFrame request);

    boolean isBroken();

    /// Breaks it, and tells the listener.
    void fail(Throwable failure);

    /// Hears of a transport's events, on any thread.
    interface Listener {

        void responded(RpcFrame response);

        /// No request on `transport` will get a response. It may be told more than once.
        void broke(RpcTransport transport, Throwable failure);
    }
}
