package mylog.discovery;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import mylog.discovery.Member.State;

/// A step of a probe, with the sender's view. It names both ends, so a helper remembers nothing.
record Message(Kind kind, Member prober, Member target, List<Member> view) {

    enum Kind {
        PING,
        PING_REQUEST,
        ACK
    }

    byte[] encode() {
        var bytes = new ByteArrayOutputStream();
        try (var out = new DataOutputStream(bytes)) {
            out.writeUTF(kind.name());
            for (Member member : Stream.concat(Stream.of(prober, target), view.stream()).toList()) {
                out.writeUTF(member.name());
                out.writeUTF(member.address().getAddress().getHostAddress());
                out.writeInt(member.address().getPort());
                out.writeUTF(member.tag());
                out.writeInt(member.incarnation());
                out.writeUTF(member.state().name());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    static Message decode(byte[] bytes) {
        try (var in = new DataInputStream(new ByteArrayInputStream(bytes))) {
            Kind kind = Kind.valueOf(in.readUTF());
            var message = new Message(kind, read(in), read(in), new ArrayList<>());
            while (in.available() > 0) {
                message.view.add(read(in));
            }
            return message;
        } catch (IOException e) {
            throw new IllegalArgumentException("the bytes are not a message", e);
        }
    }

    private static Member read(DataInputStream in) throws IOException {
        String name = in.readUTF();
        var address = new InetSocketAddress(InetAddress.ofLiteral(in.readUTF()), in.readInt());
        return new Member(name, address, in.readUTF(), in.readInt(), State.valueOf(in.readUTF()));
    }
}
