package proglog.kafka.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersion;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.utils.internals.AppInfoParser;
import org.junit.jupiter.api.Test;

/// New clients drop old versions, so the port serves a request in all stable versions of Kafka's
/// library. After an upgrade of that library, this test names the versions that are missing.
final class ServedVersionsTest {

    private static final List<String> ONLY_AMONG_BROKERS =
            List.of(
                    // A partition's leader asks the coordinator about several transactions at once.
                    "AddPartitionsToTxn 4",
                    // The same, with a further error code. Clients stop at version 3.
                    "AddPartitionsToTxn 5");

    @Test
    void lacksOnlyVersionsThatBrokersSendToEachOther() {
        List<String> missing = new ArrayList<>();
        for (ApiVersion served : ServedVersions.WITH_SASL.response().apiKeys()) {
            ApiKeys api = ApiKeys.forId(served.apiKey());
            assertThat(served.maxVersion())
                    .as(api.name)
                    .isLessThanOrEqualTo(api.latestVersion(false));
            IntStream.rangeClosed(api.oldestVersion(), api.latestVersion(false))
                    .filter(one -> one < served.minVersion() || one > served.maxVersion())
                    .forEach(version -> missing.add(api.name + " " + version));
        }

        assertThat(missing).containsExactlyInAnyOrderElementsOf(ONLY_AMONG_BROKERS);
    }

    @Test
    void namesTheReleaseOfTheLibrary() {
        assertThat(AppInfoParser.getVersion())
                .startsWith(ServedVersions.KAFKA_RELEASE.replaceFirst("-IV\\d+$", "."));
    }
}
