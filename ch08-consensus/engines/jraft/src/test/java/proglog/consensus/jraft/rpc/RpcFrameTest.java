package proglog.consensus.jraft.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.RaftOutter.EntryMeta;
import com.alipay.sofa.jraft.rpc.CliRequests.RemovePeerRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.PingRequest;
import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.grpc.KnownLength;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import proglog.consensus.PeerLink;

/// Raft's messages can be encoded and decoded; no others can.
final class RpcFrameTest {

    private static final Message PING =
            PingRequest.newBuilder().setSendTimestamp(1_234_567_890_123L).build();

    @Test
    void isDecodedAsItWasEncoded() throws IOException {
        RpcFrame frame = new RpcFrame(42, PING);

        assertThat(parse(bytes(frame))).isEqualTo(frame);
    }

    // gRPC lets a stream write itself, if it can.
    @Test
    void isTheSameWhetherWrittenOrRead() throws IOException {
        RpcFrame frame = new RpcFrame(42, PING);
        RpcFrameStream stream = new RpcFrameStream(frame);
        ByteArrayOutputStream written = new ByteArrayOutputStream();

        assertThat(stream.available()).isEqualTo(bytes(frame).length);
        assertThat(stream.drainTo(written)).isEqualTo(written.size());
        assertThat(written.toByteArray()).isEqualTo(bytes(frame));
        assertThat(stream.available()).isZero();
        assertThat(stream.drainTo(written)).isZero();
        assertThat(stream.read()).isNegative();
    }

    @Test
    void writesTheRestAfterARead() throws IOException {
        RpcFrameStream stream = new RpcFrameStream(new RpcFrame(42, PING));
        ByteArrayOutputStream written = new ByteArrayOutputStream();
        written.write(stream.read());

        assertThat(stream.available()).isEqualTo(bytes(new RpcFrame(42, PING)).length - 1);
        stream.drainTo(written);

        assertThat(parse(written.toByteArray())).isEqualTo(new RpcFrame(42, PING));
    }

    @Test
    void isReadAtOnceIfItsLengthIsKnown() throws IOException {
        RpcFrame frame = new RpcFrame(42, PING);

        assertThat(RpcFrame.CONTROL.parseRequest(new RpcFrameStream(frame))).isEqualTo(frame);

        InputStream cutOff = new Promise(bytes(frame));
        assertThatThrownBy(() -> RpcFrame.CONTROL.parseRequest(cutOff))
                .isInstanceOf(UncheckedIOException.class)
                .hasMessageContaining("a frame of 0 bytes");
    }

    @Test
    void sharesEntriesWithoutACopy() throws IOException {
        ByteString entries = ByteString.copyFromUtf8("entries");
        AppendEntriesRequest request = heartbeat().toBuilder().setData(entries).build();
        Watched stream = new Watched(bytes(new RpcFrame(42, request)));
        AppendEntriesRequest read =
                (AppendEntriesRequest) RpcFrame.APPEND.parseRequest(stream).message();

        Arrays.fill(stream.target, (byte) '*');

        assertThat(read.getData()).isEqualTo(ByteString.copyFromUtf8("*******"));
    }

    /// A frame as gRPC delivers it, and the array that it is read into.
    private static final class Watched extends ByteArrayInputStream implements KnownLength {

        private byte[] target = {};

        Watched(byte[] bytes) {
            super(bytes);
        }

        @Override
        public int readNBytes(byte[] target, int from, int count) {
            this.target = target;
            return super.readNBytes(target, from, count);
        }
    }

    /// Has one byte less than its header says.
    private static final class Promise extends ByteArrayInputStream implements KnownLength {

        Promise(byte[] bytes) {
            super(bytes);
        }

        @Override
        public synchronized int available() {
            return super.available() + 1;
        }
    }

    @Test
    void distinguishesEntriesFromHeartbeats() {
        AppendEntriesRequest heartbeat = heartbeat();

        assertThat(RpcFrame.isAppend(heartbeat)).isFalse();
        assertThat(RpcFrame.isAppend(PING)).isFalse();
        assertThat(RpcFrame.isAppend(heartbeat.toBuilder().setData(ByteString.EMPTY).build()))
                .as("asks where entries should go on")
                .isTrue();
        EntryMeta entry =
                EntryMeta.newBuilder().setTerm(1).setType(EntryType.ENTRY_TYPE_DATA).build();
        assertThat(RpcFrame.isAppend(heartbeat.toBuilder().addEntries(entry).build())).isTrue();
    }

    @Test
    void rejectsMessagesForAdministration() throws IOException {
        RpcFrame frame =
                new RpcFrame(
                        1,
                        RemovePeerRequest.newBuilder()
                                .setGroupId("ours")
                                .setLeaderId("")
                                .setPeerId("127.0.0.1:1")
                                .build());

        assertThatThrownBy(() -> parse(bytes(frame)))
                .isInstanceOf(UncheckedIOException.class)
                .hasMessageContaining("a message of an unknown kind");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "00", "0000000000000001", "000000000000000105", "0000000000000001FF50"})
    void refusesInvalidBytes(String hex) {
        assertThatThrownBy(() -> parse(HexFormat.of().parseHex(hex)))
                .isInstanceOf(UncheckedIOException.class);
    }

    @Test
    void refusesATruncatedFrame() throws IOException {
        byte[] whole = bytes(new RpcFrame(42, PING));

        for (int length = 0; length < whole.length; length++) {
            byte[] part = Arrays.copyOf(whole, length);
            assertThatThrownBy(() -> parse(part)).isInstanceOf(UncheckedIOException.class);
        }
    }

    @Test
    void anEmptyNameIsOfAnUnknownKind() {
        assertThatThrownBy(() -> parse(new byte[Long.BYTES + 1]))
                .hasRootCauseMessage("a message of an unknown kind");
    }

    @Test
    void aLinkCarriesTheBytesOfEntriesApartFromTheirRequest() throws IOException {
        ByteString entries = ByteString.copyFromUtf8("entries");
        RpcFrame frame = new RpcFrame(42, heartbeat().toBuilder().setData(entries).build());

        PeerLink.Frame sent = frame.forLink("ours");

        assertThat(sent.head()).isEqualTo(ByteBuffer.wrap(new RpcFrame(42, heartbeat()).encode()));
        assertThat(sent.data()).isEqualTo(entries.asReadOnlyByteBuffer());
        assertThat(RpcFrame.of(sent)).isEqualTo(frame);
    }

    @Test
    void aLinkCarriesOtherMessagesInTheHeadAlone() throws IOException {
        RpcFrame frame = new RpcFrame(42, PING);

        PeerLink.Frame sent = frame.forLink("ours");

        assertThat(sent.data().remaining()).isZero();
        assertThat(RpcFrame.of(sent)).isEqualTo(frame);
    }

    private static AppendEntriesRequest heartbeat() {
        return AppendEntriesRequest.newBuilder()
                .setGroupId("ours")
                .setServerId("a")
                .setPeerId("b")
                .setTerm(1)
                .setPrevLogTerm(1)
                .setPrevLogIndex(1)
                .setCommittedIndex(1)
                .build();
    }

    private static byte[] bytes(RpcFrame frame) throws IOException {
        try (InputStream stream = RpcFrame.CONTROL.streamRequest(frame)) {
            return stream.readAllBytes();
        }
    }

    private static RpcFrame parse(byte[] bytes) {
        return RpcFrame.CONTROL.parseRequest(new ByteArrayInputStream(bytes));
    }
}
