package proglog.grpc;

import com.google.protobuf.ByteString;
import java.util.List;
import proglog.v1.ConsumeRequest;
import proglog.v1.ProduceRequest;
import proglog.v1.ProduceResponse;
import proglog.v1.Record;

/// Requests for tests.
public final class Requests {

    private Requests() {}

    /// Appends one record.
    public static ProduceRequest record(String value) {
        return ProduceRequest.newBuilder()
                .setRecord(Record.newBuilder().setValue(ByteString.copyFromUtf8(value)))
                .build();
    }

    /// Appends one record, with a producer sequence.
    static ProduceRequest record(String value, long producer, long sequence) {
        return record(value).toBuilder().setProducerId(producer).setSequence(sequence).build();
    }

    /// Appends a record of `bytes` zeros.
    public static ProduceRequest zeros(int bytes) {
        return ProduceRequest.newBuilder()
                .setRecord(Record.newBuilder().setValue(ByteString.copyFrom(new byte[bytes])))
                .build();
    }

    /// Reads from `offset` on, one record in each response.
    static ConsumeRequest from(long offset) {
        return ConsumeRequest.newBuilder().setOffset(offset).build();
    }

    /// Reads from `offset` on, in batches.
    static ConsumeRequest from(long offset, int batchBytes) {
        return from(offset).toBuilder().setMaxBatchBytes(batchBytes).build();
    }

    /// The offsets in `answers`.
    static List<Long> offsets(List<ProduceResponse> answers) {
        return answers.stream().map(ProduceResponse::getOffset).toList();
    }
}
