package proglog.kafka.protocol;

import io.netty.buffer.ByteBuf;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ObjectSerializationCache;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.ResponseHeader;

/// Reads requests and writes responses with the classes that Kafka generates from its protocol.
public final class Wire {

    private Wire() {}

    /// Throws a `RuntimeException` of any kind if `frame` is no request. The result shares no
    /// memory with `frame`.
    public static Request read(ByteBuf frame) {
        ApiKeys api = ApiKeys.forId(frame.getShort(0));
        short version = frame.getShort(Short.BYTES);
        short headerVersion = api.requestHeaderVersion(version);
        RequestFields in = new RequestFields(frame);
        RequestHeaderData fields = new RequestHeaderData(in, headerVersion);
        RequestHeader header =
                new RequestHeader(
                        fields.setClientId(Objects.requireNonNullElse(fields.clientId(), "")),
                        headerVersion);
        return new Request(
                header,
                api.isVersionSupported(version)
                        ? Optional.of(AbstractRequest.parseRequest(api, version, in).request)
                        : Optional.empty());
    }

    /// The frame of `response` to `request`, in `version`.
    public static ByteBuf write(Request request, ApiMessage response, short version) {
        ResponseHeader header = request.header().toResponseHeader();
        ObjectSerializationCache cache = new ObjectSerializationCache();
        int length =
                header.data().size(cache, header.headerVersion()) + response.size(cache, version);
        ResponseFrame out = new ResponseFrame(BlockPool.SHARED.buffer(Integer.BYTES + length));
        try {
            out.writeInt(length);
            header.data().write(out, cache, header.headerVersion());
            response.write(out, cache, version);
            return out.bytes();
        } catch (RuntimeException failure) {
            out.bytes().release();
            throw failure;
        }
    }
}
