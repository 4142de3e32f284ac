package proglog.suite;

/// Whether the tests that take minutes are run.
enum SlowTests {
    EXCLUDED,
    INCLUDED,
    /// They are run, and no other test is.
    ONLY
}
