package proglog.checks.broken.kafka;

/// What other modules may use, and the packages below it may not.
public record Port(int number) {}
