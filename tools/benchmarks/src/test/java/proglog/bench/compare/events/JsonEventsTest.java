package proglog.bench.compare.events;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.stream.IntStream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

class JsonEventsTest {

    private static final JsonEvents EVENTS = new JsonEvents();

    @Test
    void eachEventHasAKeyOfItsOwn() {
        var keys =
                IntStream.range(0, JsonEvents.COUNT)
                        .mapToObj(number -> ByteBuffer.wrap(EVENTS.record("t", number).key()));

        assertThat(keys.distinct().count()).isEqualTo(50_000);
    }

    @Test
    void anEventIsJsonOfAbout350Bytes() {
        byte[] value = EVENTS.record("t", JsonEvents.COUNT).value();

        assertThat(value).hasSizeBetween(315, 385);
        assertThat(JsonMapper.shared().readTree(value).path("user").asString()).isEqualTo("user-0");
    }

    @Test
    void aBatchCompressesAsDocumented() {
        double plain = batchBytes(Compression.NONE);

        assertThat(plain / batchBytes(Compression.zstd().build())).isBetween(8.0, 10.0);
    }

    private static int batchBytes(Compression codec) {
        SimpleRecord[] records =
                IntStream.range(0, 2_000)
                        .mapToObj(number -> EVENTS.record("t", number))
                        .map(event -> new SimpleRecord(0, event.key(), event.value()))
                        .toArray(SimpleRecord[]::new);
        return MemoryRecords.withRecords(codec, records).sizeInBytes();
    }
}
