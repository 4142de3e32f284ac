package proglog.learn;

/// What the compiler has against a file. Immutable.
///
/// @param file its path below a source folder, with slashes
/// @param line counted from 1
record CompileError(String file, long line, String message) {

    String inOneLine() {
        return "%s:%s: %s".formatted(file, line, reason());
    }

    /// The first two lines of the message, which say what is missing and what it is called.
    private String reason() {
        String said = String.join(", ", message.lines().map(String::strip).limit(2).toList());
        return said.replaceAll(": +", ": ");
    }
}
