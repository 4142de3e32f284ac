package proglog.security;

import io.grpc.ServerInterceptor;
import proglog.grpc.LogServer;

/// Lets an authorizer that loads its rules after the server's start see the calls that it denies,
/// so that it can tell their clients to retry. It also learns there where each call comes from.
final class EarlyDenials {

    private EarlyDenials() {}

    static LogServer.Builder around(Authorizer rules, LogServer.Builder server) {
        return rules instanceof ServerInterceptor loading ? server.intercept(loading) : server;
    }
}
