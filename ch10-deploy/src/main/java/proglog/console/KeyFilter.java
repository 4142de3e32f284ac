package proglog.console;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import proglog.Bytes;
import proglog.console.TopicRecord.Field;

/// What a record's key must be, by the parameters `key` and `match`. Immutable.
///
/// | `match` | `key` is |
/// |---|---|
/// | absent | a part of the key; if it is empty, every record matches |
/// | `text` | the whole key |
/// | `hex` | the whole key in hexadecimal |
/// | `sha256` | the key's SHA-256 in hexadecimal, for a key that is too long for a URL |
record KeyFilter(Kind kind, Bytes wanted) {

    private static final int MAX_SPELLED_BYTES = 256;

    enum Kind {
        PART,
        WHOLE,
        DIGEST
    }

    /// Throws an `IllegalArgumentException` if a parameter is repeated or invalid.
    static KeyFilter of(Map<String, List<String>> query) {
        String key = RecordQuery.verbatim(query, "key");
        return switch (RecordQuery.one(query, "match", "")) {
            case "" -> new KeyFilter(Kind.PART, Bytes.utf8(key));
            case "text" -> new KeyFilter(Kind.WHOLE, Bytes.utf8(key));
            case "hex" -> new KeyFilter(Kind.WHOLE, ProduceForm.hex(key, "the key"));
            case "sha256" -> new KeyFilter(Kind.DIGEST, digestIn(key));
            default -> throw new IllegalArgumentException("match must be text, hex or sha256");
        };
    }

    private static Bytes digestIn(String text) {
        if (!text.strip().matches("\\p{XDigit}{64}")) {
            throw new IllegalArgumentException("a SHA-256 must be 64 hexadecimal digits");
        }
        return ProduceForm.hex(text, "a SHA-256");
    }

    /// The parameters that find exactly the records with `key`.
    static Map<String, String> parametersFor(Bytes key) {
        if (key.length() > MAX_SPELLED_BYTES) {
            return Map.of("match", "sha256", "key", hex(digest(key)));
        }
        Field shown = Field.of(key, MAX_SPELLED_BYTES);
        // A browser removes line breaks from the page's search field.
        return shown.kind().equals("text")
                        && shown.text().chars().noneMatch(Character::isISOControl)
                ? Map.of("match", "text", "key", shown.text())
                : Map.of("match", "hex", "key", hex(key));
    }

    boolean isEmpty() {
        return kind == Kind.PART && wanted.isEmpty();
    }

    /// @param key absent for a null key, which differs from an empty one
    boolean matches(Optional<Bytes> key) {
        return switch (kind) {
            case PART -> RecordSearch.contains(key.orElse(Bytes.NULL), wanted);
            case WHOLE -> key.filter(wanted::equals).isPresent();
            case DIGEST -> key.map(KeyFilter::digest).filter(wanted::equals).isPresent();
        };
    }

    private static String hex(Bytes bytes) {
        return HexFormat.of().formatHex(bytes.toByteArray());
    }

    private static Bytes digest(Bytes key) {
        try {
            return Bytes.wrap(MessageDigest.getInstance("SHA-256").digest(key.toByteArray()));
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every JDK has SHA-256", impossible);
        }
    }
}
