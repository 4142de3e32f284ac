package proglog.security;

import java.io.IOException;
import java.nio.file.Path;

/// An invalid model or policy. The message names the file, the line and the reason.
public final class AccessListException extends IOException {

    private AccessListException(String message) {
        super(message);
    }

    static AccessListException of(Path file, String reason) {
        return new AccessListException("%s: %s".formatted(file, reason));
    }

    static AccessListException at(Path file, int line, String reason) {
        return new AccessListException("%s:%s: %s".formatted(file, line, reason));
    }
}
