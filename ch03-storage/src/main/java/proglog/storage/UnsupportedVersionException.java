package proglog.storage;

import proglog.LogUnavailableException;

/// A file has a format version that this program does not know.
public final class UnsupportedVersionException extends LogUnavailableException {

    private static final long serialVersionUID = 1;

    UnsupportedVersionException(String file, int found, int known) {
        super(
                "%s has format version %s, this program knows version %s"
                        .formatted(file, found, known));
    }
}
