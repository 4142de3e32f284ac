package proglog.torture;

import static org.junit.jupiter.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.abort;

import java.io.IOException;

/// Skips a test if this machine allows no network and disk faults, and prints the reason. With
/// `REQUIRE_NETNS=true` in the environment the test fails instead.
final class RequiredCapabilities {

    private RequiredCapabilities() {}

    /// Returns the capabilities if all are present.
    static Capabilities require() throws IOException {
        Capabilities capabilities = Capabilities.here();
        if (!capabilities.lacks().isEmpty()) {
            String message = String.join("; ", capabilities.lacks());
            if ("true".equals(System.getenv("REQUIRE_NETNS"))) {
                fail(message + ", and REQUIRE_NETNS=true forbids to skip it");
            }
            abort("skipped: " + message);
        }
        return capabilities;
    }
}
