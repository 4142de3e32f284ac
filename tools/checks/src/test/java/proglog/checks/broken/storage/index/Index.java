package proglog.checks.broken.storage.index;

import proglog.checks.broken.storage.Files;

/// Knows the package above it, which knows this one.
public record Index(Files files) {}
