package proglog.cli.dev;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import picocli.CommandLine.ExitCode;
import proglog.security.MutualTls;
import proglog.security.TlsFiles;
import proglog.security.cli.CertsCommand;

/// The certificate of the Raft port of `proglog dev`, which always has TLS. Only the node itself
/// calls that port, so the keys stay only in memory. Immutable.
record DevCertificates(Path data) {

    MutualTls make() {
        Path directory = data.resolve(".proglog-dev-certs");
        try {
            DevDirectory.delete(directory);
            StringWriter said = new StringWriter();
            PrintWriter writer = new PrintWriter(said, true);
            var certs = CertsCommand.commandLine().setOut(writer).setErr(writer);
            if (certs.execute("--dir", directory.toString()) != ExitCode.OK) {
                throw new IOException(said.toString());
            }
            MutualTls tls = MutualTls.open(TlsFiles.in(directory, "peer"));
            tls.close(); // which only stops reloading the files
            DevDirectory.delete(directory);
            return tls;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
