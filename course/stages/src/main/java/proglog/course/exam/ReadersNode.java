package proglog.course.exam;

import io.grpc.ChannelCredentials;
import io.grpc.InsecureChannelCredentials;
import java.io.IOException;
import java.nio.file.Path;
import proglog.course.Engines;
import proglog.course.RunningNode;
import proglog.course.node.ReadersParts;
import proglog.security.MutualTls;
import proglog.security.TlsFiles;

/// How to start the reader's node, and how to call it. Immutable.
record ReadersNode(RunningNode.Starter starter, ChannelCredentials credentials) {

    static ReadersNode plain() {
        return new ReadersNode(ReadersParts::startPlain, InsecureChannelCredentials.create());
    }

    /// @param certs gets new certificates, unless it has some
    static ReadersNode secure(Path certs) throws IOException {
        try (MutualTls tls =
                MutualTls.openClient(TlsFiles.in(Engines.certificates(certs), "root"))) {
            return new ReadersNode(config -> ReadersParts.startSecure(config, certs), tls.client());
        }
    }
}
