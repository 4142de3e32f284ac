package mylog.node;

import proglog.course.node.ManifestChecks;

/// Stage volumes.
final class Stage10hTest extends ManifestChecks.Volume {}
