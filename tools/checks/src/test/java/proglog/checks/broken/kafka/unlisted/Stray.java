package proglog.checks.broken.kafka.unlisted;

/// Its package has no place in the order.
public record Stray(String text) {}
