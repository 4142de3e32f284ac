package proglog.course.exam;

import com.google.protobuf.ByteString;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import proglog.v1.ProduceRequest;

/// Makes appends, and holds a node to what it has acknowledged. For one thread only.
final class Ledger {

    private final Map<ProduceRequest, Long> offsets = new LinkedHashMap<>();
    private int producers;

    /// The first append of a new producer, with records of `bytes` that no other append has.
    ProduceRequest append(int records, int bytes) {
        var request = ProduceRequest.newBuilder().setProducerId(++producers).setSequence(1);
        for (int i = 0; i < records; i++) {
            String name = producers + "-" + i;
            request.addValues(ByteString.copyFromUtf8(name + ".".repeat(bytes - name.length())));
        }
        return request.build();
    }

    /// So many new appends of small records.
    List<ProduceRequest> appends(int count, int records) {
        return Stream.generate(() -> append(records, AppendCounts.RECORD_BYTES))
                .limit(count)
                .toList();
    }

    ProduceRequest append() {
        return append(1, AppendCounts.RECORD_BYTES);
    }

    /// The acknowledged appends that a client may retry.
    List<ProduceRequest> retries() {
        return offsets.keySet().stream().filter(request -> request.getProducerId() != 0).toList();
    }

    /// Notes `calls`, which have ended, and must have been acknowledged.
    ///
    /// @param story what has happened, in whole sentences
    void note(String story, List<GatedNode.Call> calls) {
        for (GatedNode.Call call : calls) {
            if (call.response().state() != Future.State.SUCCESS) {
                throw new BrokenPromise(
                        "%s%nAn append fails with %s"
                                .formatted(story, call.response().exceptionNow().getMessage()));
            }
            long offset = call.response().resultNow().getOffset();
            long first = offsets.computeIfAbsent(call.request(), _ -> offset);
            if (first != offset) {
                throw new BrokenPromise(
                        "%s%nAn append was acknowledged at offset %s, and its retry at %s."
                                .formatted(story, first, offset));
            }
        }
    }

    /// Throws unless `node` has exactly the acknowledged records, each at its offset.
    void compare(String story, GatedNode node) {
        int records = offsets.keySet().stream().mapToInt(ProduceRequest::getValuesCount).sum();
        long end = node.end();
        if (end != records) {
            throw new BrokenPromise(
                    "%s%nThe log has %s records, but %s were acknowledged."
                            .formatted(story, end, records));
        }
        offsets.forEach((request, first) -> {
            long offset = first;
            for (ByteString value : request.getValuesList()) {
                if (offset < 0 || offset >= end || !node.read(offset).equals(value)) {
                    throw new BrokenPromise(
                            "%s%nA record was acknowledged at offset %s, and is not there."
                                    .formatted(story, offset));
                }
                offset++;
            }
        });
    }
}
