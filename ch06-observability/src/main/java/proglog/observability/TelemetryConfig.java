package proglog.observability;

import java.net.URI;
import java.time.Duration;
import java.util.Optional;

/// The configuration of [Telemetry]. Immutable.
///
/// @param service the name of the program, such as `proglog`
/// @param instance the name of this process, such as the node's name
/// @param sampledRatio the share of requests that are traced, from 0 to 1; if a client has decided
///   already, its decision holds
/// @param traceEveryProduce whether all requests that append are traced, whatever the ratio and the
///   client say
/// @param otlp the collector for spans and metrics, by OTLP over HTTP, such as
///   `http://localhost:4318`; a `user:password@` in it is sent as HTTP's basic authentication;
///   empty for none
/// @param prometheus whether metrics can be scraped, see [Telemetry#prometheus]
/// @param exportEvery the interval at which metrics are sent to `otlp`
public record TelemetryConfig(
        String service,
        String instance,
        double sampledRatio,
        boolean traceEveryProduce,
        Optional<URI> otlp,
        boolean prometheus,
        Duration exportEvery) {

    /// Rejects invalid values.
    public TelemetryConfig {
        require(!service.isBlank(), "service", service, "a name");
        require(!instance.isBlank(), "instance", instance, "a name");
        require(
                sampledRatio >= 0 && sampledRatio <= 1,
                "sampledRatio",
                sampledRatio,
                "from 0 to 1");
        otlp.ifPresent(TelemetryConfig::requireCollector);
        require(exportEvery.isPositive(), "exportEvery", exportEvery, "more than 0");
    }

    /// The default: metrics for a scraper, and traces of one request in ten.
    public static TelemetryConfig of(String service, String instance) {
        return new TelemetryConfig(
                service, instance, 0.1, false, Optional.empty(), true, Duration.ofSeconds(15));
    }

    /// A copy with other sampling.
    public TelemetryConfig withSampling(double ratio, boolean everyProduce) {
        return new TelemetryConfig(
                service, instance, ratio, everyProduce, otlp, prometheus, exportEvery);
    }

    /// A copy that sends spans and metrics to `address`.
    public TelemetryConfig withOtlp(URI address) {
        return new TelemetryConfig(
                service,
                instance,
                sampledRatio,
                traceEveryProduce,
                Optional.of(address),
                prometheus,
                exportEvery);
    }

    /// A copy with metrics for a scraper, or without.
    public TelemetryConfig withPrometheus(boolean prometheus) {
        return new TelemetryConfig(
                service, instance, sampledRatio, traceEveryProduce, otlp, prometheus, exportEvery);
    }

    /// A copy with another export interval.
    public TelemetryConfig withExportEvery(Duration exportEvery) {
        return new TelemetryConfig(
                service, instance, sampledRatio, traceEveryProduce, otlp, prometheus, exportEvery);
    }

    /// The text of a collector's address, valid or not, with `…` for its log-in and its query.
    public static String withoutSecrets(String address) {
        return address.replaceFirst("(?s)^(\\w+://)?.*@", "$1…@").replaceFirst("(?s)[?#].*", "?…");
    }

    // Java's HTTP client can only call hosts whose names are valid in `java.net.URI`.
    private static void requireCollector(URI uri) {
        String shown = withoutSecrets(uri.toString());
        require(isHttp(uri), "otlp", shown, "an http or https address with a host and no query");
        require(
                uri.getHost() != null,
                "otlp",
                shown,
                "an address that Java's HTTP client accepts: a host name without underscores whose"
                        + " last part begins with a letter, such as otlp.4711-shop.svc, or an IP"
                        + " address");
    }

    private static boolean isHttp(URI uri) {
        return ("http".equals(uri.getScheme()) || "https".equals(uri.getScheme()))
                && uri.getRawAuthority() != null
                && uri.getQuery() == null
                && uri.getFragment() == null;
    }

    private static void require(boolean holds, String name, Object found, String expected) {
        if (!holds) {
            throw new IllegalArgumentException(
                    "%s is %s, must be %s".formatted(name, found, expected));
        }
    }
}
