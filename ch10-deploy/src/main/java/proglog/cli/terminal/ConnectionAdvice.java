package proglog.cli.terminal;

import java.util.List;
import java.util.Map;

/// Says what to do about a connection that fails. It goes by the text of the failure, since the
/// client's resolver passes on nothing else.
public final class ConnectionAdvice {

    private static final String OTHER_PORT =
            "--addr needs a node's rpc-port, such as 8400, not its Kafka, Raft or admin port";

    private static final List<Map.Entry<String, String>> BY_SYMPTOM =
            List.of(
                    Map.entry(
                            "Connection refused",
                            "no server listens there: start it (./proglog dev, or ./proglog up), or"
                                    + " correct --addr"),
                    Map.entry("may require TLS", "add --certs <dir>; " + OTHER_PORT),
                    Map.entry("does not speak gRPC", OTHER_PORT),
                    Map.entry(
                            "does not speak TLS",
                            "leave out --certs, and unset PROGLOG_CERTS; " + OTHER_PORT));

    private ConnectionAdvice() {}

    /// `reason`, followed by advice if there is any.
    public static String addTo(String reason) {
        return BY_SYMPTOM.stream()
                .filter(advice -> reason.contains(advice.getKey()))
                .findFirst()
                .map(advice -> reason + "; " + advice.getValue())
                .orElse(reason);
    }
}
