package mylog.security;

import io.grpc.ChannelCredentials;
import io.grpc.ServerCredentials;
import java.io.IOException;
import java.nio.file.Path;
import proglog.course.security.MutualTlsChecks;

/// Stage mutual-tls.
final class Stage5bTest extends MutualTlsChecks {

    @Override
    protected ServerCredentials forServer(Path certs) throws IOException {
        return Tls.forServer(certs);
    }

    @Override
    protected ChannelCredentials forClient(Path certs, String name) throws IOException {
        return Tls.forClient(certs, name);
    }
}
