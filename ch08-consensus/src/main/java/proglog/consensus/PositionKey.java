package proglog.consensus;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;

/// Tells one saved position from the others in its log. Immutable.
///
/// ```
///   stored: | name: up to 148 bytes | NUL "owner=" | owner: up to 100 bytes |
///   or:     | name: up to 255 bytes |
/// ```
///
/// Both forms are names of [Positions], so nodes of earlier versions keep them. In the first, a
/// part that is too long is shortened to its start, `~` and a digest of the whole.
///
/// @param name the consumer's name
/// @param owner the principal; empty for a position that has none
public record PositionKey(String name, String owner) implements Comparable<PositionKey> {

    static final String SEPARATOR = "\0owner=";

    private static final int OWNER_BYTES = 100;
    private static final int NAME_BYTES =
            Positions.MAX_NAME_BYTES - SEPARATOR.length() - OWNER_BYTES;
    private static final int DIGEST_LENGTH = 22; // 132 bits, so a client can find no collision

    private static final Comparator<PositionKey> ORDER =
            Comparator.comparing(PositionKey::name).thenComparing(PositionKey::owner);

    public PositionKey {
        name = owner.isEmpty() ? name : shortened(name, NAME_BYTES);
        owner = shortOwner(owner);
    }

    /// The key that [Positions] has under the name `stored`.
    public static PositionKey parse(String stored) {
        int end = stored.indexOf(SEPARATOR);
        return end < 0
                ? new PositionKey(stored, "")
                : new PositionKey(
                        stored.substring(0, end), stored.substring(end + SEPARATOR.length()));
    }

    /// `principal` as the [#owner] of a key.
    public static String shortOwner(String principal) {
        return shortened(principal, OWNER_BYTES);
    }

    /// The same for all keys of one consumer's name, with and without an owner.
    public String shortName() {
        return shortened(name, NAME_BYTES);
    }

    public boolean hasOwner() {
        return !owner.isEmpty();
    }

    /// Where this consumer continues: at its own position, or else at the one without an owner.
    public Optional<Long> offsetIn(Map<PositionKey, Long> offsets) {
        return Optional.ofNullable(offsets.get(this))
                .or(() -> Optional.ofNullable(offsets.get(new PositionKey(name, ""))));
    }

    String stored() {
        return hasOwner() ? name + SEPARATOR + owner : name;
    }

    @Override
    public int compareTo(PositionKey other) {
        return ORDER.compare(this, other);
    }

    private static String shortened(String text, int maxBytes) {
        byte[] whole = text.getBytes(UTF_8);
        if (whole.length <= maxBytes) {
            return text;
        }
        int end = maxBytes - 1 - DIGEST_LENGTH;
        while ((whole[end] & 0xC0) == 0x80) { // within a character
            end--;
        }
        return new String(whole, 0, end, UTF_8) + "~" + digest(whole);
    }

    private static String digest(byte[] text) {
        try {
            return Base64.getUrlEncoder()
                    .encodeToString(MessageDigest.getInstance("SHA-256").digest(text))
                    .substring(0, DIGEST_LENGTH);
        } catch (NoSuchAlgorithmException missing) {
            throw new IllegalStateException("every JDK has SHA-256", missing);
        }
    }
}
