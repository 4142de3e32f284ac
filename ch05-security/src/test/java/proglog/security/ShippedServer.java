package proglog.security;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import proglog.InMemoryLog;
import proglog.grpc.LogServer;
import proglog.grpc.LogService;
import proglog.security.cli.CertsCommand;

/// A server with the certificates that `proglog certs` makes, and the shipped access list: what a
/// client in another language meets.
final class ShippedServer implements AutoCloseable {

    private final Security security;
    private final LogServer server;

    private ShippedServer(Security security, LogServer server) {
        this.security = security;
        this.server = server;
    }

    /// Makes the certificates in `folder`.
    static ShippedServer start(Path folder) throws IOException {
        assertThat(CertsCommand.commandLine().execute("--dir", folder.toString())).isZero();
        Path acl = Path.of("../ch05-security/acl");
        Security security =
                Security.open(folder, acl.resolve("model.conf"), acl.resolve("policy.csv"));
        return new ShippedServer(
                security,
                security.guard(LogServer.builder())
                        .serve(new LogService(new InMemoryLog()))
                        .start(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0)));
    }

    InetSocketAddress address() {
        return server.address();
    }

    @Override
    public void close() {
        server.close();
        security.close();
    }
}
