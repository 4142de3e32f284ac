package proglog.course.security;

import static proglog.course.security.Role.CLIENT;
import static proglog.course.security.Role.SERVER;

import io.grpc.ChannelCredentials;
import io.grpc.ServerCredentials;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.security.Subject;

/// Stage 5d: the reader's CA signs certificates, and no other key can.
public abstract class AuthorityChecks extends CertificateChecks {

    protected interface ForServer {
        ServerCredentials of(Path certs) throws IOException;
    }

    protected interface ForClient {
        ChannelCredentials of(Path certs, String name) throws IOException;
    }

    private final ForServer forServer;
    private final ForClient forClient;

    protected AuthorityChecks(Create create, Issue issue, ForServer server, ForClient client) {
        super(create, issue);
        this.forServer = server;
        this.forClient = client;
    }

    @Test
    void yourTlsWorksWithYourCertificates(@TempDir Path existing) throws Exception {
        ours = new Authority(existing);
        steps.set(0, "create is called for an empty directory.");
        create.run(existing, now);
        // Until stage 5e the common name is the only host of a certificate.
        issue("server", SERVER, List.of("server"));
        issue("root", CLIENT, List.of());
        steps.add("Your Tls serves with server.pem, and calls the host server with root.pem.");
        require(
                call(forServer.of(existing), forClient.of(existing, "root"), "server"),
                "Your client and your server do not accept your certificates.",
                "Do the basic constraints of ca.pem say that it is a CA? Is its subject the issuer"
                        + " of the others, and has its key signed them?");
        require(
                ours.certificate("ca").getCriticalExtensionOIDs().contains("2.5.29.19"),
                "Strict clients reject ca.pem, because its basic constraints are not critical.",
                "Pass true as the second argument of addExtension.");
    }

    @Test
    void issuesWithTheCaOfItsDirectory(@TempDir Path moved, @TempDir Path other) throws Exception {
        for (String file : List.of("ca.pem", "ca-key.pem")) {
            Files.move(ours.folder().resolve(file), moved.resolve(file));
        }
        ours = new Authority(moved);
        create.run(other, now);
        steps.add("The CA's two files move to a new directory. Another CA is created elsewhere.");
        issue("localhost", SERVER, HERE);
        steps.add("A client that trusts the moved ca.pem calls that server.");
        require(
                call(ours.server("localhost"), ours.stranger(), "localhost"),
                "The certificate is not signed by the CA in its directory.",
                "issue may run in another process than create. Read ca.pem and ca-key.pem each"
                        + " time.");
    }

    @Test
    void onlyTheCaCanSign() throws Exception {
        String advice = "Only ca.pem may have basic constraints that say CA.";
        issue("localhost", SERVER, HERE);
        String forged = ours.copy("nobody", "CN=root", "nobody", Duration.ofDays(1));
        steps.add(
                "The client nobody signs a certificate for root with nobody-key.pem, and shows both"
                        + " certificates.");
        require(
                !call(ours.server("localhost"), ours.client(forged), "localhost"),
                "A client has made itself root.",
                advice);
        for (String name : ALL.subList(1, ALL.size())) {
            require(
                    ours.certificate(name).getBasicConstraints() < 0,
                    name + ".pem is a CA.",
                    advice);
        }
    }

    @Test
    void eachCertificateHasItsOwnKey() throws IOException {
        Map<PublicKey, String> holders = new HashMap<>();
        for (String name : ALL) {
            String other = holders.put(ours.certificate(name).getPublicKey(), name);
            require(
                    other == null,
                    "The holder of %s-key.pem is also %s.".formatted(name, other),
                    "Make a new key pair for each certificate.");
        }
    }

    @Test
    void theSubjectIsTheName() throws Exception {
        for (String name : List.of("alice", "root,O=Shop")) {
            issue(name, CLIENT, List.of());
            X509Certificate made = ours.certificate(name);
            steps.add("Its subject is " + made.getSubjectX500Principal() + ".");
            require(
                    Subject.of(made).equals(Optional.of(new Subject(name))),
                    "The common name of the certificate is not " + name + ".",
                    "Build the subject with X500NameBuilder, which takes a comma as text.");
        }
    }
}
