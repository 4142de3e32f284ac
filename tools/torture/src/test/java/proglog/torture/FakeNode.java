package proglog.torture;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import proglog.grpc.LogServer;
import proglog.grpc.LogService;
import proglog.grpc.ServerInfo;
import proglog.security.MutualTls;
import proglog.security.TlsFiles;
import proglog.storage.SegmentedLog;
import proglog.storage.SegmentedLogConfig;

/// A node with a local log, without replication.
final class FakeNode {

    private FakeNode() {}

    /// Takes the options of a node; each has a value, but for those at the end.
    public static void main(String... arguments) throws IOException {
        List<String> words = List.of(arguments);
        Map<String, String> options =
                IntStream.range(0, words.size() - 1)
                        .filter(i -> words.get(i).startsWith("--"))
                        .boxed()
                        .collect(Collectors.toMap(words::get, i -> words.get(i + 1)));
        MutualTls tls = MutualTls.open(TlsFiles.in(Path.of("certs"), "server"));
        String host = options.getOrDefault("--bind-addr", "");
        int port = Integer.parseInt(options.getOrDefault("--rpc-port", ""));
        LogServer.builder()
                .credentials(tls.server())
                .serve(
                        new LogService(
                                SegmentedLog.open(
                                        Path.of(options.getOrDefault("--data-dir", "")),
                                        SegmentedLogConfig.defaults()),
                                () -> List.of(new ServerInfo("n1", host + ":" + port, true))))
                .start(new InetSocketAddress(InetAddress.ofLiteral(host), port));
    }
}
