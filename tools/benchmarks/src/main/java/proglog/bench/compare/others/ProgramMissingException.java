package proglog.bench.compare.others;

import java.io.IOException;

/// A required program is neither installed nor could be fetched; the message tells how to get it.
public final class ProgramMissingException extends IOException {

    ProgramMissingException(String howToGetIt) {
        super(howToGetIt);
    }
}
