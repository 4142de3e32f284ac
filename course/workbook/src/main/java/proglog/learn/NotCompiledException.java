package proglog.learn;

/// A file of the reader's project does not compile.
final class NotCompiledException extends StuckException {

    private final String file;

    /// @param file its path in the project; for a proto file, that of its folder will do
    NotCompiledException(String file, String reason) {
        super("it does not compile: " + reason);
        this.file = file;
    }

    String file() {
        return file;
    }
}
