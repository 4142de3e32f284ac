package proglog.agent;

/// The value of a setting and its origin. Immutable.
///
/// @param text the value
/// @param origin its source, such as `--rpc-port`, `PROGLOG_RPC_PORT`, `node.yaml line 3` or
///   `default`
public record Given(String text, String origin) {

    /// Strips white space: a file of variables from Windows leaves a carriage return after each
    /// value.
    public Given {
        text = text.strip();
    }
}
