package proglog.oracle;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;

/// Sends single requests, without a client's retries. For one thread only.
final class Connection implements AutoCloseable {

    /// A broker that needs longer for a response has failed to give it.
    static final Duration PATIENCE = Duration.ofSeconds(30);

    private final Socket socket;
    private final String client;
    private final Queue<RequestHeader> sent = new ArrayDeque<>();

    private Connection(Socket socket, String client) {
        this.socket = socket;
        this.client = client;
    }

    /// Returns once the broker reads from the connection.
    static Connection open(int port, String client) {
        try {
            Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
            socket.setSoTimeout((int) PATIENCE.toMillis());
            socket.setTcpNoDelay(true);
            Connection opened = new Connection(socket, client);
            var _ = opened.versions();
            return opened;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    ApiVersionsResponseData versions() {
        return (ApiVersionsResponseData) call(new ApiVersionsRequestData(), 0);
    }

    ApiMessage call(ApiMessage request, int version) {
        send(request, version);
        return receive();
    }

    void send(ApiMessage request, int version) {
        var header = new RequestHeader(ApiKeys.forId(request.apiKey()), (short) version, client, 0);
        ByteBuffer body =
                RequestUtils.serialize(
                        header.data(), header.headerVersion(), request, (short) version);
        ByteBuffer frame = ByteBuffer.allocate(Integer.BYTES + body.remaining());
        try {
            socket.getOutputStream().write(frame.putInt(body.remaining()).put(body).array());
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        sent.add(header);
    }

    boolean hasResponse() {
        try {
            return socket.getInputStream().available() > 0;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    ApiMessage receive() {
        try {
            DataInputStream in = new DataInputStream(socket.getInputStream());
            ByteBuffer frame = ByteBuffer.wrap(in.readNBytes(in.readInt()));
            return AbstractResponse.parseResponse(frame, sent.remove()).data();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
