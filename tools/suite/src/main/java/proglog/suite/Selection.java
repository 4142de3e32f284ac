package proglog.suite;

/// Which tests of a module are run.
enum Selection {
    /// Those that need a JDK and nothing else, without the long cases.
    QUICK("!external & !long"),
    /// What [#QUICK] leaves out.
    REST("external | long"),
    /// Those that need a JDK and nothing else.
    PLAIN("!external"),
    ALL("any() | none()");

    private final String tags;

    Selection(String tags) {
        this.tags = tags;
    }

    /// JUnit's expression for the tests that are run.
    String tags() {
        return tags;
    }

    boolean takes(TestClass test) {
        return switch (this) {
            case QUICK, PLAIN -> !test.isExternal();
            case REST -> test.tags().contains(TestClass.EXTERNAL) || test.tags().contains("long");
            case ALL -> true;
        };
    }
}
