package proglog.bench.compare.events;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.apache.kafka.clients.producer.ProducerRecord;

/// Events of a web shop, about 350 bytes of JSON each, under 50,000 keys. They are made in advance,
/// so that sending costs only what the client costs, and are too many to repeat within a batch.
final class JsonEvents {

    static final int COUNT = 50_000;

    @SuppressWarnings("InlineFormatString") // too wide for the place of its use
    private static final String FORMAT =
            """
            {"schema":"shop.events.v2","timestamp":%s,"user":"%s","type":"%s",\
            "product":{"id":%s,"category":"%s","currency":"EUR","price":%s.99},\
            "context":{"country":"%s","channel":"web","consent":true,"agent":"Mozilla/5.0 (%s) \
            AppleWebKit/537.36 (KHTML, like Gecko) Chrome/131.0"}}\
            """;

    private final List<byte[]> keys = new ArrayList<>();
    private final List<byte[]> values = new ArrayList<>();

    JsonEvents() {
        Random random = new Random(1);
        long time = 1_767_225_600_000L;
        for (int i = 0; i < COUNT; i++) {
            String key = "user-" + i * 7_919 % COUNT; // a prime, so each key comes once
            time += random.nextInt(2_000);
            String value =
                    FORMAT.formatted(
                            time,
                            key,
                            pick(
                                    random,
                                    "viewed",
                                    "added_to_cart",
                                    "removed_from_cart",
                                    "purchased"),
                            random.nextLong(1_000_000_000_000L),
                            pick(random, "books", "garden", "kitchen", "music", "sports", "toys"),
                            random.nextInt(500),
                            pick(random, "BR", "DE", "FR", "IN", "JP", "US"),
                            pick(
                                    random,
                                    "X11; Linux x86_64",
                                    "Windows NT 10.0; Win64",
                                    "Linux; Android 15"));
            keys.add(key.getBytes(UTF_8));
            values.add(value.getBytes(UTF_8));
        }
    }

    private static String pick(Random random, String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    /// The event with this number, which is also the event of `number + COUNT`.
    ProducerRecord<byte[], byte[]> record(String topic, long number) {
        int index = (int) (number % COUNT);
        return new ProducerRecord<>(topic, keys.get(index), values.get(index));
    }
}
