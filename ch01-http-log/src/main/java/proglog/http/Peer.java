package proglog.http;

import io.netty.channel.socket.SocketChannel;
import proglog.HostPort;
import proglog.limits.ConnectionSlots;
import proglog.limits.LogThrottle;
import proglog.text.VisibleText;

/// The client of a connection, as the limits see it. Thread-safe.
record Peer(SocketChannel channel, ConnectionSlots.Slot slot, LogThrottle log) {

    /// Notes a request.
    void use(Caller caller) {
        slot.use(name(caller));
    }

    /// Closes the connection, and logs why.
    void cutOff(String reason) {
        channel.eventLoop().execute(() -> close(reason));
    }

    private void close(String reason) {
        Caller caller = Caller.of(channel.pipeline());
        String name = name(caller);
        log.log(
                name,
                () ->
                        "closing the connection of %s at %s: %s"
                                .formatted(name, HostPort.of(caller.address()), reason));
        var _ = channel.close();
    }

    private static String name(Caller caller) {
        return VisibleText.escape(
                caller.certificate()
                        .map(shown -> shown.getSubjectX500Principal().getName())
                        .orElse("a client without a certificate"));
    }
}
