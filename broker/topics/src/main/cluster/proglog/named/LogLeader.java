package proglog.named;

/// The node that leads a log, and its term.
record LogLeader(String name, long term) {}
