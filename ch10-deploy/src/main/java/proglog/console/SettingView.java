package proglog.console;

/// A setting of a node as shown on the page. Immutable.
///
/// @param name its name: `rpc-port`
/// @param value its value, without secrets
/// @param origin where the value comes from: a flag, a variable, a line of a file, or `default`
public record SettingView(String name, String value, String origin) {}
