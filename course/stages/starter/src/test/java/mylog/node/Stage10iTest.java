package mylog.node;

import proglog.course.node.ManifestChecks;

/// Stage pods.
final class Stage10iTest extends ManifestChecks.Peers {}
