package proglog.security;

import io.grpc.Metadata;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import proglog.grpc.LogServer;

/// Protects a server by mutual TLS and an ACL. Thread-safe.
public final class Security implements AutoCloseable {

    private final MutualTls tls;
    private final CasbinAuthorizer files;
    private final Authorizer rules;

    private Security(MutualTls tls, CasbinAuthorizer files, Authorizer rules) {
        this.tls = tls;
        this.files = files;
        this.rules = rules;
    }

    /// Reads a server's certificate, as `proglog certs` makes it, and an ACL. Throws an
    /// `IOException` that names the file if one is missing or invalid.
    public static Security open(Path certificates, Path model, Path policy) throws IOException {
        if (!Files.isDirectory(certificates)) {
            throw new IOException(
                    "no directory %s with certificates: create it with ./proglog certs"
                            .formatted(certificates));
        }
        return open(TlsFiles.in(certificates, "server"), model, policy);
    }

    /// Reads a server's certificate from `files`, and an ACL.
    public static Security open(TlsFiles files, Path model, Path policy) throws IOException {
        CasbinAuthorizer rules = CasbinAuthorizer.open(model, policy);
        try {
            return new Security(MutualTls.open(files), rules, rules);
        } catch (IOException failure) {
            rules.close();
            throw failure;
        }
    }

    /// The same TLS and files, where `wider` decides in place of [#rules].
    public Security with(Authorizer wider) {
        return new Security(tls, files, wider);
    }

    /// Adds TLS, authentication and authorization to `server`. Interceptors that were added before
    /// see the denied calls, too.
    public LogServer.Builder guard(LogServer.Builder server) {
        return guard(server, Map.of());
    }

    /// Adds TLS, authentication and authorization to a server with more services.
    ///
    /// @param methods the methods of those services, and the actions that each needs; see
    ///   [Authorization#with]
    public LogServer.Builder guard(LogServer.Builder server, Map<String, List<Action>> methods) {
        return EarlyDenials.around(rules, server)
                .credentials(tls.server())
                .intercept(new Authentication())
                .intercept(new Authorization(rules).with(methods));
    }

    /// Protects a server with several ACL objects. `objects` derives the object of a call from the
    /// call's method and headers.
    public LogServer.Builder guard(
            LogServer.Builder server,
            Map<String, List<Action>> methods,
            BiFunction<String, Metadata, String> objects) {
        return guard(server.intercept(new CallObjects(objects)), methods);
    }

    /// The server's TLS, for connections other than gRPC's.
    public MutualTls tls() {
        return tls;
    }

    /// The ACL, for requests other than gRPC's.
    public Authorizer rules() {
        return rules;
    }

    /// Whether the ACL in effect matches its files; false after an invalid change.
    public boolean hasNewestRules() {
        return files.isNewest();
    }

    /// Digests of the ACL in effect, by the names of its files, for comparing servers.
    public Map<String, String> digests() {
        return files.current().digests();
    }

    /// Stops checking the files.
    @Override
    public void close() {
        tls.close();
        files.close();
    }
}
