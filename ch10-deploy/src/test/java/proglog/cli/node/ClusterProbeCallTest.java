package proglog.cli.node;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Background;
import proglog.InMemoryLog;
import proglog.consensus.TestCertificates;
import proglog.grpc.LogServer;
import proglog.grpc.LogService;
import proglog.grpc.ServerInfo;
import proglog.security.MutualTls;
import proglog.security.TlsFiles;

final class ClusterProbeCallTest {

    @Test
    void asksANodeWithTheCertificateOfRoot(@TempDir Path folder) throws IOException {
        ClusterDirectory directory = new ClusterDirectory(folder);
        Path certificates = TestCertificates.make(directory.certificates()).folder();
        List<ServerInfo> voters = List.of(new ServerInfo("node-0", "127.0.0.1:1", true));
        var here = new InetSocketAddress(InetAddress.ofLiteral(LocalNode.HOST), 0);
        try (MutualTls tls = MutualTls.open(TlsFiles.in(certificates, "server"));
                LogServer server =
                        LogServer.builder()
                                .credentials(tls.server())
                                .serve(new LogService(new InMemoryLog(), () -> voters))
                                .start(here);
                ClusterProbe probe = ClusterProbe.open(directory)) {
            LocalNode node = new LocalNode(folder, 0, server.address().getPort());

            Background.until(() -> probe.leader(node, 1).equals(Optional.of("node-0")));
        }
    }
}
