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
import mylog.discovery.Member.State;

/// A step of a probe, with the sender's view. It names both ends, so a helper remembers nothing.
record Message(Kind kind, InetSocketAddress prober, InetSocketAddress target, List<Member> view) {

    enum Kind {
        PING,
        PING_REQUEST,
        ACK
    }

    byte[] encode() {
        var bytes = new ByteArrayOutputStream();
        try (var out = new DataOutputStream(bytes)) {
            out.writeUTF(kind.name());
            write(out, prober);
            write(out, target);
            for (Member member : view) {
                out.writeUTF(member.name());
                write(out, member.address());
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
            var message = new Message(kind, address(in), address(in), new ArrayList<>());
            while (in.available() > 0) {
                message.view.add(member(in));
            }
            return message;
        } catch (IOException e) {
            throw new IllegalArgumentException("the bytes are not a message", e);
        }
    }

    private static Member member(DataInputStream in) throws IOException {
        return new Member(
                in.readUTF(), address(in), in.readUTF(), in.readInt(), State.valueOf(in.readUTF()));
    }

    private static void write(DataOutputStream out, InetSocketAddress address) throws IOException {
        out.write(address.getAddress().getAddress());
        out.writeShort(address.getPort());
    }

    private static InetSocketAddress address(DataInputStream in) throws IOException {
        InetAddress ipv4 = InetAddress.getByAddress(in.readNBytes(4));
        return new InetSocketAddress(ipv4, in.readUnsignedShort());
    }
}
