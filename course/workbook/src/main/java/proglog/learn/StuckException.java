package proglog.learn;

/// Why a command cannot go on, in one line for the reader.
sealed class StuckException extends RuntimeException permits NotCompiledException {

    StuckException(String line) {
        super(line);
    }

    StuckException(String line, Throwable cause) {
        super(line, cause);
    }
}
