/// A node for the tests of an application.
///
/// [ProglogExtension] starts a [ProglogNode] in the test's own JVM, which needs Java 25.
/// [ProglogContainer] starts the container image, from Java 21 on. Both run the real log, alone in
/// its cluster, with mutual TLS, the supplied access list and synced appends. So a test sees what a
/// cluster would answer, but no change of leader.
@NullMarked
package proglog.test;

import org.jspecify.annotations.NullMarked;
