package mylog.node;

import proglog.course.node.ManifestChecks;

/// Stage probes.
final class Stage10jTest extends ManifestChecks.Probes {}
