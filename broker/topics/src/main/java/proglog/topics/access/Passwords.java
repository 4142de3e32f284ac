package proglog.topics.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.List;
import javax.crypto.Mac;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;
import proglog.topics.v1.Credential;
import proglog.topics.v1.UserEntry;

/// Changes the password of a stored user. Each change is idempotent, and takes milliseconds of CPU
/// time. The hashes are those of RFC 5802.
public final class Passwords {

    private static final List<String> MECHANISMS = List.of("SCRAM-SHA-256", "SCRAM-SHA-512");
    private static final int ITERATIONS = 4096;
    private static final int MAX_BYTES = 512;
    private static final SecureRandom RANDOM = new SecureRandom();

    private Passwords() {}

    public static void check(String password) {
        if (password.isEmpty()
                || password.getBytes(UTF_8).length > MAX_BYTES
                || password.chars().anyMatch(Character::isISOControl)) {
            throw new IllegalArgumentException(
                    "a password is one line of 1 to %s bytes, without control characters"
                            .formatted(MAX_BYTES));
        }
    }

    static byte[] random(int length) {
        byte[] bytes = new byte[length];
        RANDOM.nextBytes(bytes);
        return bytes;
    }

    /// The id of a new password, which is never 0. If its 63 random bits repeated the former id,
    /// the connections of the former password would stay open.
    static long newId() {
        return RANDOM.nextLong() | 1;
    }

    /// `user` with only `password`. The connections that have logged in with it stay, unless
    /// Kafka's tools have set it: those keep the id, so a connection with that id may have an older
    /// password.
    public static UserEntry replace(UserEntry user, String password) {
        if (matches(user.getCredentialsList(), password)) {
            return user.getCredentialsCount() == MECHANISMS.size() && !mayHaveSeveral(user)
                    ? retire(user)
                    : entry(password, user.getCredentialsList(), newId()).build();
        }
        return matches(user.getPreviousList(), password)
                ? entry(password, user.getPreviousList(), user.getPreviousId()).build()
                : entry(password, List.of(), newId()).build();
    }

    /// `user` with `password` beside its present one. A SCRAM server sends one salt before it
    /// learns which password the client has, so both get the same.
    public static UserEntry rotate(UserEntry user, String password) {
        if (matches(user.getCredentialsList(), password)) {
            return user;
        }
        if (user.getPreviousId() != 0) {
            throw new IllegalArgumentException(
                    "the user has two passwords already; proglog user retire ends the older one");
        }
        return entry(password, user.getCredentialsList(), newId())
                .addAllPrevious(user.getCredentialsList())
                .setPreviousId(user.getPasswordId())
                .build();
    }

    public static UserEntry retire(UserEntry user) {
        return user.toBuilder().clearPrevious().clearPreviousId().build();
    }

    /// Whether the mechanisms of `user` may have different passwords. A users file and earlier
    /// versions do not say so, but their own salts have other lengths than those of Kafka's tools.
    public static boolean mayHaveSeveral(UserEntry user) {
        return user.getCredentialsCount() > 1
                && !user.getHasOnePassword()
                && user.getCredentialsList().stream()
                        .anyMatch(one ->
                                one.getSalt().size() * Byte.SIZE != bits(one.getMechanism()));
    }

    public static boolean matches(List<Credential> credentials, String password) {
        return !credentials.isEmpty()
                && credentials.stream().allMatch(one -> hash(one, password).equals(one));
    }

    private static UserEntry.Builder entry(String password, List<Credential> salts, long id) {
        UserEntry.Builder user = UserEntry.newBuilder().setPasswordId(id).setHasOnePassword(true);
        for (String mechanism : MECHANISMS) {
            Credential salted =
                    salts.stream()
                            .filter(one -> one.getMechanism().equals(mechanism))
                            .findAny()
                            .orElseGet(() -> newSalt(mechanism));
            user.addCredentials(hash(salted, password));
        }
        return user;
    }

    // A salt is as long as a hash, as in a users file.
    private static Credential newSalt(String mechanism) {
        return Credential.newBuilder()
                .setMechanism(mechanism)
                .setSalt(ByteString.copyFrom(random(bits(mechanism) / Byte.SIZE)))
                .setIterations(ITERATIONS)
                .build();
    }

    private static int bits(String mechanism) {
        return Integer.parseInt(mechanism.substring(mechanism.lastIndexOf('-') + 1));
    }

    private static Credential hash(Credential salted, String password) {
        int bits = bits(salted.getMechanism());
        byte[] salt = salted.getSalt().toByteArray();
        var input = new PBEKeySpec(password.toCharArray(), salt, salted.getIterations(), bits);
        try {
            var pbkdf2 = SecretKeyFactory.getInstance("PBKDF2WithHmacSHA" + bits);
            byte[] key = pbkdf2.generateSecret(input).getEncoded();
            byte[] clientKey = hmac(bits, key).doFinal("Client Key".getBytes(UTF_8));
            byte[] serverKey = hmac(bits, key).doFinal("Server Key".getBytes(UTF_8));
            byte[] storedKey = MessageDigest.getInstance("SHA-" + bits).digest(clientKey);
            return salted.toBuilder()
                    .setStoredKey(ByteString.copyFrom(storedKey))
                    .setServerKey(ByteString.copyFrom(serverKey))
                    .build();
        } catch (GeneralSecurityException failure) {
            throw new IllegalStateException(
                    "the JDK cannot compute " + salted.getMechanism(), failure);
        }
    }

    private static Mac hmac(int bits, byte[] key) throws GeneralSecurityException {
        Mac mac = Mac.getInstance("HmacSHA" + bits);
        mac.init(new SecretKeySpec(key, mac.getAlgorithm()));
        return mac;
    }
}
