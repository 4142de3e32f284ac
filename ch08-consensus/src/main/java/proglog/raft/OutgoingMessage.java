package proglog.raft;

/// A message and the server it is for. Immutable.
public record OutgoingMessage(String to, Message message) {}
