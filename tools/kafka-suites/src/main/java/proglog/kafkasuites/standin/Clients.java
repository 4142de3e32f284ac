package proglog.kafkasuites.standin;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import kafka.server.KafkaConfig;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersionCollection;
import org.apache.kafka.common.network.ChannelBuilders;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.apache.kafka.common.requests.ApiVersionsResponse;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.MetadataResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.PlaintextAuthenticationContext;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/// How clients reach the nodes of a cluster, and as which principal. Thread-safe.
///
/// Kafka's tests of authorization speak plaintext, and have a plug-in derive the principal from the
/// listener. A node has no such plug-in, so their clients get TLS and a certificate for that
/// principal. The host in a client's bootstrap address says which: `127.0.0.1` stands for a super
/// user, and `localhost` for the test's one other principal.
final class Clients implements AutoCloseable {

    private static final String HOST_OF_USER = "localhost";
    private static final short METADATA_VERSION = 12;

    private final List<Node> nodes;
    private final Credentials credentials;
    private final Map<String, SSLContext> contexts = new ConcurrentHashMap<>();
    private volatile String user = Credentials.ROOT;
    private @Nullable Admin admin; // guarded by this

    Clients(List<Node> nodes, Credentials credentials) {
        this.nodes = nodes;
        this.credentials = credentials;
    }

    String bootstrapServers(List<Node> some, ListenerName listener) {
        String principal = principal(listener);
        if (principal.equals(Credentials.ROOT)) {
            return addresses(some, Node.HOST);
        }
        user = principal;
        return addresses(some, HOST_OF_USER);
    }

    private static String addresses(List<Node> some, String host) {
        return some.stream()
                .map(node -> host + ":" + node.kafkaPort())
                .collect(Collectors.joining(","));
    }

    private String principal(ListenerName listener) {
        if (!hasAcl()) {
            return Credentials.ROOT;
        }
        KafkaConfig broker = nodes.getFirst().broker();
        KafkaPrincipal principal =
                ChannelBuilders.createPrincipalBuilder(broker.values(), null, null)
                        .build(
                                new PlaintextAuthenticationContext(
                                        InetAddress.getLoopbackAddress(), listener.value()));
        String superUsers = String.valueOf(broker.originals().get("super.users"));
        return List.of(superUsers.split(";")).contains(principal.toString())
                ? Credentials.ROOT
                : principal.getName();
    }

    private boolean hasAcl() {
        return nodes.getFirst().hasAcl();
    }

    /// The settings from which a client with the settings `own` builds its connections.
    AbstractConfig secure(AbstractConfig own) {
        if (!hasAcl()) {
            return own;
        }
        boolean isUser = own.getList("bootstrap.servers").toString().contains(HOST_OF_USER);
        return new AdminClientConfig(credentials.of(isUser ? user : Credentials.ROOT));
    }

    Socket connect(Node node, ListenerName listener) throws IOException {
        return connect(node, principal(listener));
    }

    private Socket connect(Node node, String principal) throws IOException {
        Socket socket =
                hasAcl()
                        ? contexts.computeIfAbsent(principal, credentials::tls)
                                .getSocketFactory()
                                .createSocket(Node.HOST, node.kafkaPort())
                        : new Socket(InetAddress.ofLiteral(Node.HOST), node.kafkaPort());
        socket.setSoTimeout((int) Cluster.PATIENCE.toMillis());
        socket.setTcpNoDelay(true);
        return socket;
    }

    /// The brokers and all topics, as `node` itself sees them.
    MetadataResponse metadata(Node node) {
        return (MetadataResponse)
                ask(node, MetadataRequest.Builder.allTopics().build(METADATA_VERSION));
    }

    ApiVersionCollection apiVersions(Node node) {
        return ((ApiVersionsResponse) ask(node, new ApiVersionsRequest.Builder().build()))
                .data()
                .apiKeys();
    }

    private AbstractResponse ask(Node node, AbstractRequest request) {
        var header = new RequestHeader(request.apiKey(), request.version(), "stand-in", 0);
        byte[] bytes = Utils.toArray(request.serializeWithHeader(header));
        try (Socket socket = connect(node, Credentials.ROOT)) {
            var output = new DataOutputStream(socket.getOutputStream());
            output.writeInt(bytes.length);
            output.write(bytes);
            var input = new DataInputStream(socket.getInputStream());
            return AbstractResponse.parseResponse(
                    ByteBuffer.wrap(input.readNBytes(input.readInt())), header);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /// Has the nodes create `kafka:groups`, as the first request for a coordinator does.
    void awaitCoordinator() {
        Cluster.await(
                "the groups have no coordinator",
                () -> admin().listConsumerGroupOffsets("stand-in").all().get() != null);
    }

    /// A super user's client, which this object closes.
    synchronized Admin admin() {
        if (admin == null) {
            admin = Admin.create(Map.of("bootstrap.servers", addresses(nodes, Node.HOST)));
        }
        return admin;
    }

    @Override
    public synchronized void close() {
        if (admin != null) {
            admin.close(Duration.ZERO);
        }
    }
}
