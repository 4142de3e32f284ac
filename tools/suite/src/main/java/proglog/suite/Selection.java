package proglog.suite;

/// Which tests of a module are run.
enum Selection {
    /// Those that need a JDK and nothing else.
    PLAIN,
    /// Those that need more: Node, root, other programs.
    EXTERNAL,
    ALL;

    boolean takes(TestClass test) {
        return switch (this) {
            case PLAIN -> !test.isExternal();
            case EXTERNAL -> test.tags().contains(TestClass.EXTERNAL);
            case ALL -> true;
        };
    }
}
