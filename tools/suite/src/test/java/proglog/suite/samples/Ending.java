package proglog.suite.samples;

import org.junit.jupiter.api.Test;

/// A test that ends its JVM, as a crash does.
public final class Ending {

    @Test
    void ends() {
        Runtime.getRuntime().halt(3);
    }
}
