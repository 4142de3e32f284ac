package proglog.agent;

import java.nio.ByteBuffer;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.types.BoundField;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.Struct;
import org.apache.kafka.common.protocol.types.Type;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

/// Makes any of Kafka's requests from its schema. Each list has one item, and each name is `a`.
final class FilledRequests {

    // Most enumerations have a meaning for 2, such as the resource type TOPIC.
    private static final byte USUAL_BYTE = 2;
    private static final Map<String, Object> SPECIAL =
            Map.of(
                    "acks", (short) -1,
                    "replica_id", -1,
                    "session_epoch", -1,
                    "isolation_level", (byte) 0,
                    "key_type", (byte) 0,
                    "election_type", (byte) 0,
                    "endpoint_type", (byte) 1);

    private FilledRequests() {}

    static ApiMessage of(ApiKeys api, short version) {
        Struct filled = struct(api.messageType.requestSchemas()[version]);
        ByteBuffer bytes = ByteBuffer.allocate(filled.sizeOf());
        filled.writeTo(bytes);
        ApiMessage request = api.messageType.newRequest();
        request.read(new ByteBufferAccessor(bytes.flip()), version);
        return request;
    }

    private static Struct struct(Schema schema) {
        Struct filled = new Struct(schema);
        for (BoundField field : schema.fields()) {
            Object special = SPECIAL.get(field.def.name);
            filled.set(field, special == null ? value(field.def.type) : special);
        }
        return filled;
    }

    private static Object value(Type type) {
        if (type instanceof Schema schema) {
            return struct(schema);
        } else if (type.isArray()) {
            return new Object[] {value(type.arrayElementType().orElseThrow())};
        }
        return switch (type.toString().replaceAll("COMPACT_|NULLABLE_", "")) {
            case "STRING" -> "a";
            case "BOOLEAN" -> false;
            case "INT8" -> USUAL_BYTE;
            case "INT16" -> Short.valueOf((short) 0);
            case "INT32", "UINT16" -> Integer.valueOf(0);
            case "INT64" -> Long.valueOf(0);
            case "FLOAT64" -> Double.valueOf(0);
            case "UUID" -> Uuid.ZERO_UUID;
            case "BYTES" -> ByteBuffer.allocate(0);
            case "RECORDS" ->
                    MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[1]));
            default -> new TreeMap<>(); // no tagged fields
        };
    }
}
