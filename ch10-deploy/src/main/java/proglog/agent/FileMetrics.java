package proglog.agent;

import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.metrics.Meter;
import io.opentelemetry.api.metrics.ObservableLongGauge;
import java.util.Map;
import java.util.function.BooleanSupplier;
import proglog.grpc.Parts;
import proglog.kafka.KafkaPort;
import proglog.security.MutualTls;
import proglog.security.Security;

/// Reports whether the reloaded files (ACL, users, certificates) are in use in their newest
/// version, and when certificates expire. After a failed reload the old version stays in use, so a
/// revoked permission may still be granted.
final class FileMetrics {

    private static final AttributeKey<String> FILES = AttributeKey.stringKey("proglog.files");

    private FileMetrics() {}

    /// Registers the gauge for the files in `areNewest`, until the result is closed.
    static ObservableLongGauge show(Meter meter, Map<String, BooleanSupplier> areNewest) {
        return meter.gaugeBuilder("proglog.files.newest")
                .ofLongs()
                .setUnit("{file}")
                .setDescription(
                        "1 if the newest version of the files is in use, 0 if it was rejected")
                .buildWithCallback(gauge ->
                        areNewest.forEach((files, isNewest) ->
                                gauge.record(
                                        isNewest.getAsBoolean() ? 1 : 0,
                                        Attributes.of(FILES, files))));
    }

    /// Registers the gauge for `certificates`, until the result is closed.
    static ObservableLongGauge showExpiry(Meter meter, Map<String, MutualTls> certificates) {
        return meter.gaugeBuilder("proglog.certificate.expiry")
                .ofLongs()
                .setUnit("s")
                .setDescription("When the certificate in use expires, in seconds since 1970")
                .buildWithCallback(gauge ->
                        certificates.forEach((files, tls) ->
                                tls.expiry()
                                        .ifPresent(end ->
                                                gauge.record(
                                                        end.getEpochSecond(),
                                                        Attributes.of(FILES, files)))));
    }

    /// Shows whether `port` uses the newest users file, until `parts` are closed.
    static void showUsers(Parts parts, Meter meter, KafkaPort port) {
        parts.add(
                show(meter, Map.of("users file", port::hasNewestUsers)),
                ObservableLongGauge::close);
    }

    /// Shows both for the files of a node, until `parts` are closed.
    static void showAll(Parts parts, Meter meter, Security clients, MutualTls peers) {
        parts.add(
                show(
                        meter,
                        Map.of(
                                "access list", clients::hasNewestRules,
                                "server certificate", clients.tls()::isNewest,
                                "peer certificate", peers::isNewest)),
                ObservableLongGauge::close);
        parts.add(
                showExpiry(
                        meter,
                        Map.of("server certificate", clients.tls(), "peer certificate", peers)),
                ObservableLongGauge::close);
    }
}
