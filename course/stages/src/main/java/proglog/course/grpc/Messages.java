package proglog.course.grpc;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import java.util.List;
import java.util.stream.Stream;
import proglog.v1.ConsumeRequest;
import proglog.v1.ConsumeResponse;
import proglog.v1.ProduceRequest;
import proglog.v1.ProduceResponse;
import proglog.v1.Record;

/// Builds the messages of the checks, and prints them for a story.
final class Messages {

    private Messages() {}

    static ProduceRequest produceRecord(String value) {
        return ProduceRequest.newBuilder().setRecord(record(0, value)).build();
    }

    static ProduceRequest produceValues(String... values) {
        return ProduceRequest.newBuilder()
                .addAllValues(Stream.of(values).map(ByteString::copyFromUtf8).toList())
                .build();
    }

    static ProduceResponse produced(long offset, int count) {
        return ProduceResponse.newBuilder().setOffset(offset).setCount(count).build();
    }

    static ConsumeRequest consume(long offset) {
        return ConsumeRequest.newBuilder().setOffset(offset).build();
    }

    static ConsumeResponse consumed(long offset, String value) {
        return ConsumeResponse.newBuilder().setRecord(record(offset, value)).build();
    }

    static Record record(long offset, String value) {
        return Record.newBuilder()
                .setOffset(offset)
                .setValue(ByteString.copyFromUtf8(value))
                .build();
    }

    static String text(Object message) {
        String text = TextFormat.shortDebugString((Message) message);
        return "{" + (text.length() > 100 ? text.substring(0, 100) + "..." : text) + "}";
    }

    static String quoted(List<String> values) {
        return values.stream().map(value -> '"' + value + '"').toList().toString();
    }
}
