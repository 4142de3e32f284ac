package proglog.checks.broken.kafka.protocol;

import proglog.checks.broken.kafka.Port;

/// The lowest package of a module, which knows the highest.
public record Wire(Port port) {}
