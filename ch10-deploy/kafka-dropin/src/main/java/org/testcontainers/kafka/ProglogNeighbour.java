package org.testcontainers.kafka;

/// Lets Proglog's drop-in define classes in this package. That takes a class of the package that is
/// loaded already, and before 1.20.2 Testcontainers has only the one that the drop-in changes.
final class ProglogNeighbour {

    private ProglogNeighbour() {}
}
