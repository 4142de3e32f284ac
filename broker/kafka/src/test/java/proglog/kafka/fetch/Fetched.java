package proglog.kafka.fetch;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.List;
import org.apache.kafka.common.record.internal.MemoryRecords;
import proglog.LogRecord;
import proglog.OffsetRange;
import proglog.kafka.protocol.BlockPools;
import proglog.topics.partition.Partition;

/// The batches that a consumer gets.
public final class Fetched {

    private Fetched() {}

    /// The batches of `offsets`, up to 1000 bytes.
    public static MemoryRecords from(Partition partition, OffsetRange offsets) {
        ByteBuf fetched = Unpooled.buffer();
        try (FetchMemory memory = new FetchMemory(BlockPools.of(1))) {
            FetchedRecords.read(
                            partition, offsets, new FetchedRecords.Room(1000, true, true), memory)
                    .writeTo(fetched);
        }
        return MemoryRecords.readableRecords(fetched.nioBuffer());
    }

    public static MemoryRecords ofEnvelopes(List<LogRecord> records) {
        return MemoryRecords.readableRecords(Envelopes.encode(records));
    }
}
