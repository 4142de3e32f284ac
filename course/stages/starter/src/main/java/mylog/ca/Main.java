package mylog.ca;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import proglog.course.security.Role;

/// `./learn run authority "$PWD/certs/mine"`: a new CA, and certificates for this machine.
public final class Main {

    private Main() {}

    public static void main(String[] arguments) throws Exception {
        if (arguments.length != 1 || Files.exists(Path.of(arguments[0], "ca.pem"))) {
            System.err.println("name a new directory: ./learn run authority \"$PWD/certs/mine\"");
            System.exit(2);
        }
        Path certs = Path.of(arguments[0]);
        List<String> hosts = List.of("localhost", "127.0.0.1");
        Instant now = Instant.now();
        CertificateAuthority.create(certs, now);
        CertificateAuthority.issue(certs, "server", Role.SERVER, hosts, now);
        CertificateAuthority.issue(certs, "peer", Role.PEER, hosts, now);
        CertificateAuthority.issue(certs, "root", Role.CLIENT, List.of(), now);
        CertificateAuthority.issue(certs, "nobody", Role.CLIENT, List.of(), now);
        System.out.println("made a CA, and certificates for server, peer, root and nobody");
    }
}
