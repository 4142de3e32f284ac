package proglog.security;

import io.grpc.Context;

/// Runs code as in a client's call. It is in this package because only a port may name the client.
public final class TestCalls {

    private TestCalls() {}

    public static void by(String client, Runnable call) {
        new Subject(client).in(Context.ROOT).run(call);
    }
}
