package proglog.kafka.protocol;

import static proglog.ReferencePage.code;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersion;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.Test;
import proglog.ReferencePage;

/// Generates the manual's table of Kafka's requests from the response to `ApiVersions`.
final class RequestTableTest {

    @Test
    void isThatOfTheManual() throws IOException {
        ReferencePage page = ReferencePage.called("kafka-requests");
        List<String> served = new ArrayList<>();
        List<String> others = new ArrayList<>();
        List<ApiKeys> all =
                ApiKeys.brokerApis().stream()
                        .filter(ApiKeys::hasValidVersion)
                        .sorted(Comparator.comparing(api -> api.name))
                        .toList();
        for (ApiKeys api : all) {
            ApiVersion ours = ServedVersions.WITH_SASL.response().apiKeys().find(api.id);
            if (ours == null) {
                others.add(code(api.name));
            } else {
                served.add(
                        ReferencePage.row(
                                code(api.name),
                                String.valueOf(api.id),
                                versions(api.oldestVersion(), ours.maxVersion()),
                                versions(api.oldestVersion(), api.latestVersion(false)),
                                page.note(code(api.name))));
            }
        }

        page.require(
                "served",
                ReferencePage.table(served, "request", "key", "Proglog", "Kafka", "notes"));
        page.require("not served", String.join(",\n", others) + ".");
    }

    private static String versions(int oldest, int latest) {
        return oldest == latest ? String.valueOf(oldest) : oldest + "–" + latest;
    }
}
