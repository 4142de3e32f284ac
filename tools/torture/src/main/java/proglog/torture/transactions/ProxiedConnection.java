package proglog.torture.transactions;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;

/// One connection of a client, and the proxy's connection to the node for it. One thread passes the
/// requests and another the responses, so that several requests can be in flight. The connection
/// ends with its first [RequestFault] other than a late response.
final class ProxiedConnection {

    private final Socket client;
    private final Socket node;
    private final Proxy.Faults faults;
    private final Responses responses;

    // An empty element follows the last call.
    private final BlockingQueue<Optional<Call>> calls = new LinkedBlockingQueue<>();

    private record Call(RequestHeader header, ByteBuffer request, RequestFault fault) {}

    ProxiedConnection(Socket client, Socket node, Proxy.Faults faults, Responses responses) {
        this.client = client;
        this.node = node;
        this.faults = faults;
        this.responses = responses;
    }

    void passRequests() throws IOException, InterruptedException {
        try {
            RequestFault fault;
            do {
                ByteBuffer request = read(client);
                RequestHeader header = RequestHeader.parse(request.duplicate());
                fault = faults.choose(header);
                if (fault.isSentAtOnce()) {
                    write(node, request);
                }
                calls.add(Optional.of(new Call(header, request, fault)));
            } while (fault.keepsConnection());
        } finally {
            calls.add(Optional.empty());
        }
    }

    void passResponses() throws IOException, InterruptedException {
        for (var next = calls.take(); next.isPresent(); next = calls.take()) {
            Call call = next.get();
            switch (call.fault()) {
                case NONE, LOSE_RESPONSE, DELAY_RESPONSE -> {
                    if (!respond(call, read(node))) {
                        return;
                    }
                }
                case REPEAT -> repeat(call);
                case DELAY -> deliverLate(call);
                case GIVE_UP -> {
                    write(client, Responses.demandingAbort(call.request()));
                    deliverLate(call);
                }
            }
        }
    }

    // Returns whether the client has got the response.
    private boolean respond(Call asked, ByteBuffer response)
            throws IOException, InterruptedException {
        Call call =
                asked.fault() == RequestFault.NONE
                                && Responses.hasAssignment(asked.header(), response)
                        ? new Call(asked.header(), asked.request(), faults.chooseForAssignment())
                        : asked;
        if (call.fault() != RequestFault.NONE) {
            note(call, response);
        }
        if (call.fault() == RequestFault.LOSE_RESPONSE) {
            return false;
        }
        if (call.fault() == RequestFault.DELAY_RESPONSE) {
            faults.awaitLateResponse(call.header());
        }
        write(client, responses.forClient(call.header(), response));
        return true;
    }

    // The repetition of a batch that was rejected would be a late batch, not a duplicate.
    private void repeat(Call call) throws IOException, InterruptedException {
        ByteBuffer response = read(node);
        write(client, responses.forClient(call.header(), response));
        if (call.header().apiKey() != ApiKeys.PRODUCE
                || errors(call, response).equals(Set.of(Errors.NONE))) {
            deliverLate(call);
        }
    }

    private void deliverLate(Call call) throws IOException, InterruptedException {
        client.close();
        faults.awaitLateDelivery(call.header());
        write(node, call.request());
        try {
            note(call, read(node));
        } catch (IOException failure) {
            faults.note(describe(call) + ": the connection has ended");
            throw failure;
        }
    }

    private void note(Call call, ByteBuffer response) {
        faults.note(describe(call) + ": " + errors(call, response));
    }

    private static String describe(Call call) {
        RequestHeader header = call.header();
        return "%s v%s of %s, %s"
                .formatted(
                        header.apiKey().name, header.apiVersion(), header.clientId(), call.fault());
    }

    private static Set<Errors> errors(Call call, ByteBuffer response) {
        return AbstractResponse.parseResponse(response.duplicate(), call.header())
                .errorCounts()
                .keySet();
    }

    static ByteBuffer read(Socket socket) throws IOException {
        DataInputStream in = new DataInputStream(socket.getInputStream());
        byte[] message = new byte[in.readInt()];
        in.readFully(message);
        return ByteBuffer.wrap(message);
    }

    static void write(Socket socket, ByteBuffer message) throws IOException {
        ByteBuffer frame = ByteBuffer.allocate(Integer.BYTES + message.remaining());
        frame.putInt(message.remaining()).put(message.duplicate());
        socket.getOutputStream().write(frame.array());
    }
}
