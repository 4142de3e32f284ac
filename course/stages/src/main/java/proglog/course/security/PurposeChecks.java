package proglog.course.security;

import static proglog.course.security.Role.CLIENT;
import static proglog.course.security.Role.SERVER;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import proglog.security.MutualTls;
import proglog.security.TlsFiles;

/// Stage 5e: each certificate works for its hosts and in its role, and for nothing else.
public abstract class PurposeChecks extends CertificateChecks {

    protected PurposeChecks(Create create, Issue issue) {
        super(create, issue);
    }

    @Test
    void aServerIsAcceptedAsItsHostsOnly() throws Exception {
        requireItsHostsOnly(SERVER);
    }

    @Test
    void aPeerIsAcceptedAsItsHostsOnly() throws Exception {
        requireItsHostsOnly(Role.PEER);
    }

    private void requireItsHostsOnly(Role role) throws Exception {
        issue("far", role, List.of("log.example", "127.0.0.2", "::1", "www.log.example"));
        for (String host : List.of("log.example", "127.0.0.2", "[::1]", "www.log.example")) {
            steps.add("A client calls " + host + ", and the server shows far.pem.");
            require(
                    call(ours.server("far"), ours.client("root"), host),
                    "A server cannot prove that it is " + host + ".",
                    "Each host must be a subject alternative name: an IP address of the type"
                            + " iPAddress, any other of the type dNSName.");
        }
        for (String host : HERE) {
            steps.add("A client calls " + host + ", and the server shows far.pem.");
            require(
                    !call(ours.server("far"), ours.client("root"), host),
                    "A server can pose as " + host + ".",
                    "Name only the hosts that issue was given.");
        }
    }

    @Test
    void aClientIsAcceptedByItsServer() throws IOException {
        steps.add("A client calls localhost with root.pem, and the server shows server.pem.");
        require(
                call(ours.server(), ours.client("root"), "localhost"),
                "A client and a server do not accept each other.",
                "Does each leaf have the usage of its role?");
    }

    @Test
    void aCertificateHasOneRole() throws Exception {
        String advice =
                "The extended key usage of a client is only clientAuth, and that of a server only"
                        + " serverAuth.";
        issue("localhost", CLIENT, List.of());
        steps.add("That client starts a server with its certificate, and root calls localhost.");
        require(
                !call(ours.server("localhost"), ours.client("root"), "localhost"),
                "A client can pose as the server.",
                advice);
        steps.add("A thief of server-key.pem connects as a client, and shows server.pem.");
        require(
                !call(ours.server(), ours.client("server"), "localhost"),
                "A server can pose as a client.",
                advice);
    }

    @Test
    void onlyAPeerJoinsProglogsNodes() throws IOException {
        try (MutualTls node = MutualTls.open(TlsFiles.in(ours.folder(), "peer"))) {
            steps.add("Two nodes of Proglog show each other peer.pem.");
            require(
                    call(node.peerServer(), node.peerClient(), "127.0.0.1"),
                    "Two nodes do not accept each other.",
                    "A peer needs serverAuth and clientAuth, its hosts, and the URI proglog:peer.");
            steps.add("A node calls another node, and a server responds with server.pem.");
            require(
                    !call(ours.server(), node.peerClient(), "127.0.0.1"),
                    "A server can pose as a node.",
                    "Only a peer has the URI proglog:peer.");
        }
        require(
                ours.certificate("root").getExtensionValue("2.5.29.17") == null,
                "root.pem has subject alternative names.",
                "A client has no host and is no peer, so leave the extension out.");
    }
}
