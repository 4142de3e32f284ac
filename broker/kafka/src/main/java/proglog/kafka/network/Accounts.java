package proglog.kafka.network;

import com.google.protobuf.ByteString;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import proglog.topics.v1.Credential;
import proglog.topics.v1.Registry;
import proglog.topics.v1.UserEntry;

/// The users that may log in at one time: the stored users, and those of the users file whose names
/// the cluster does not store. Immutable.
///
/// Where a user or a user's mechanism is missing, a decoy stands in. No password matches it. Its
/// salt depends only on the name and a secret, and it has the form of some real user's credential.
final class Accounts {

    // Kafka's tools write a salt as the digits of a random number.
    private static final int TEXT_SALT_BITS = 130;
    private static final int TEXT_SALT_RADIX = 36;
    private static final int TEXT = 0;

    private final Map<String, UserEntry> users;
    private final String secret;
    private final Map<String, Set<Form>> forms = new HashMap<>(); // by mechanism

    /// A user, and the id of the password that a client has proved.
    record Session(String user, long passwordId) {}

    /// What a client without a password sees of a credential.
    ///
    /// @param saltBytes or `TEXT`
    private record Form(int iterations, int saltBytes) {}

    Accounts(Registry file, Registry stored) {
        users = new HashMap<>(file.getUsersMap());
        users.putAll(stored.getUsersMap());
        secret = stored.getSecret().isEmpty() ? file.getSecret() : stored.getSecret();
        for (UserEntry user : users.values()) {
            for (Credential one : user.getCredentialsList()) {
                boolean isText = one.getSalt().toStringUtf8().matches("[0-9a-z]{20,26}");
                forms.computeIfAbsent(one.getMechanism(), _ -> new HashSet<>())
                        .add(new Form(one.getIterations(), isText ? TEXT : one.getSalt().size()));
            }
        }
    }

    /// Whether there is a users file, or the cluster has ever stored a user.
    boolean areEnabled() {
        return !secret.isEmpty();
    }

    boolean has(String name) {
        return users.containsKey(name);
    }

    /// Whether the user of `session` still has that password.
    boolean isValid(Session session) {
        UserEntry user = users.get(session.user());
        return user != null
                && (session.passwordId() == user.getPasswordId()
                        || (user.getPreviousId() != 0
                                && session.passwordId() == user.getPreviousId()));
    }

    /// The credentials of the passwords of `name`, by their ids, with the newer one first. All have
    /// the same salt. There is one at least, and a decoy takes the same work as a user.
    Map<Long, Credential> credentials(String name, ScramMechanism mechanism) {
        Credential decoy = decoy(name, mechanism);
        UserEntry user = users.getOrDefault(name, UserEntry.getDefaultInstance());
        Map<Long, Credential> found = new LinkedHashMap<>();
        find(user.getCredentialsList(), mechanism)
                .ifPresent(one -> found.put(user.getPasswordId(), one));
        find(user.getPreviousList(), mechanism)
                .ifPresent(one -> found.put(user.getPreviousId(), one));
        return found.isEmpty() ? Map.of(0L, decoy) : found;
    }

    private static Optional<Credential> find(List<Credential> all, ScramMechanism mechanism) {
        return all.stream()
                .filter(one -> one.getMechanism().equals(mechanism.mechanismName()))
                .findAny();
    }

    // Each form gets a score for the name, so a new form changes few decoys.
    private Credential decoy(String name, ScramMechanism mechanism) {
        byte[] salt = keyed(mechanism, "salt " + name);
        ByteString hash = ByteString.copyFrom(keyed(mechanism, "hash " + name));
        Form form =
                forms.getOrDefault(mechanism.mechanismName(), Set.of()).stream()
                        .max(
                                Comparator.comparingLong(one ->
                                        ByteBuffer.wrap(keyed(mechanism, one + name)).getLong()))
                        .orElse(new Form(User.ITERATIONS, salt.length));
        return Credential.newBuilder()
                .setSalt(inForm(salt, form, mechanism))
                .setIterations(form.iterations())
                .setStoredKey(hash)
                .setServerKey(hash)
                .build();
    }

    private ByteString inForm(byte[] salt, Form form, ScramMechanism mechanism) {
        if (form.saltBytes() == TEXT) {
            BigInteger number =
                    new BigInteger(1, salt).shiftRight(salt.length * Byte.SIZE - TEXT_SALT_BITS);
            return ByteString.copyFromUtf8(number.toString(TEXT_SALT_RADIX));
        }
        ByteString bytes = ByteString.copyFrom(salt);
        while (bytes.size() < form.saltBytes()) {
            bytes =
                    bytes.concat(
                            ByteString.copyFrom(
                                    keyed(
                                            mechanism,
                                            HexFormat.of().formatHex(bytes.toByteArray()))));
        }
        return bytes.substring(0, form.saltBytes());
    }

    // Without a secret there is no user that a decoy could hide, but HMAC needs some key.
    private byte[] keyed(ScramMechanism mechanism, String text) {
        String key = secret.isEmpty() ? "no users" : secret;
        return User.hash(
                mechanism,
                scram -> scram.hmac(ScramFormatter.toBytes(key), ScramFormatter.toBytes(text)));
    }
}
