package proglog.suite.samples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests with every outcome, for the suite's own tests to run: no build finds them by their name.
public final class Sample {

    @Test
    void passes() {
        System.out.println("nothing to see here");
    }

    @Test
    void fails() {
        System.out.println("the seed is 42");
        assertThat(1 + 1).as("a sum").isEqualTo(3);
    }

    @Test
    void isSkipped() {
        assumeTrue(false, "needs a full moon");
    }

    @Test
    @Tag("external")
    void needsMore() {}

    @Test
    @Tag("long")
    void waitsForSeconds() {}

    @Test
    @Tag("slow")
    void takesLong() {}
}
