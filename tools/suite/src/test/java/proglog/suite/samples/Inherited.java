package proglog.suite.samples;

import org.junit.jupiter.api.Tag;

/// A superclass with the tags of a slow test of a cluster. Its method is no test, and never runs.
@Tag("seconds")
public abstract class Inherited {

    @Tag("slow")
    @Tag("cluster")
    @Tag("minutes")
    void keepsThreeNodesBusy() {}
}
