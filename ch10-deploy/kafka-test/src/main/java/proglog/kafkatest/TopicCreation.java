package proglog.kafkatest;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.nio.charset.StandardCharsets;

/// Sends Kafka's CreateTopics in version 4, since the kit may bring no client.
///
/// ```text
///   request   length, key, version, correlation, client id,
///             [name, partitions, replicas, [assignments], [configs]], timeout, validate only
///   response  length, correlation, throttle time, [name, error, message]
/// ```
final class TopicCreation {

    /// No fault rule chooses the requests of a client whose id begins so.
    static final String CLIENT_ID = "proglog-kafka-test";

    private static final short CREATE_TOPICS = 19;
    private static final short VERSION = 4;
    private static final short TOPIC_ALREADY_EXISTS = 36;
    private static final int TIMEOUT_MILLIS = 60_000;

    private TopicCreation() {}

    static void send(int port, String topic, int partitions) {
        try (Socket socket = new Socket(Proxy.NO_PROXY)) {
            InetAddress node = InetAddress.getByAddress(new byte[] {127, 0, 0, 1}); // never IPv6
            socket.connect(new InetSocketAddress(node, port), TIMEOUT_MILLIS);
            socket.setSoTimeout(2 * TIMEOUT_MILLIS);
            socket.setTcpNoDelay(true);
            byte[] request = request(topic, partitions);
            DataOutputStream out = new DataOutputStream(socket.getOutputStream());
            out.writeInt(request.length);
            out.write(request);
            DataInputStream in = new DataInputStream(socket.getInputStream());
            in.skipNBytes(4L * Integer.BYTES);
            in.skipNBytes(in.readShort());
            short error = in.readShort();
            if (error != 0 && error != TOPIC_ALREADY_EXISTS) {
                String message =
                        new String(
                                in.readNBytes(Math.max(0, in.readShort())), StandardCharsets.UTF_8);
                throw new IllegalArgumentException(
                        "the topic '%s' cannot be created (Kafka's error %s): %s"
                                .formatted(topic, error, message));
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(
                    "the topic '%s' cannot be created: %s".formatted(topic, failure), failure);
        }
    }

    // For a valid name, writeUTF gives a string of Kafka's protocol.
    private static byte[] request(String topic, int partitions) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(bytes);
        out.writeShort(CREATE_TOPICS);
        out.writeShort(VERSION);
        out.writeInt(0);
        out.writeUTF(CLIENT_ID);
        out.writeInt(1);
        out.writeUTF(topic);
        out.writeInt(partitions);
        out.writeShort(1);
        out.writeInt(0);
        out.writeInt(0);
        out.writeInt(TIMEOUT_MILLIS);
        out.writeBoolean(false);
        return bytes.toByteArray();
    }
}
