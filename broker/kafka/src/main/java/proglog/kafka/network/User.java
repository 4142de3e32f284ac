package proglog.kafka.network;

import com.google.protobuf.ByteString;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.List;
import java.util.function.Function;
import org.apache.kafka.common.security.scram.ScramCredential;
import org.apache.kafka.common.security.scram.internals.ScramCredentialUtils;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import proglog.topics.v1.Credential;
import proglog.topics.v1.UserEntry;

/// A user with the salted hashes of one password. Immutable.
///
/// @param credentials in Kafka's text format, one for each of [#MECHANISMS]
public record User(String name, List<String> credentials) {

    public static final List<ScramMechanism> MECHANISMS =
            List.of(ScramMechanism.SCRAM_SHA_256, ScramMechanism.SCRAM_SHA_512);

    /// Kafka's default.
    static final int ITERATIONS = 4096;

    /// A computation with Kafka's SCRAM functions.
    @FunctionalInterface
    public interface Hashing<T> {
        T apply(ScramFormatter scram) throws GeneralSecurityException;
    }

    public static <T> T hash(ScramMechanism mechanism, Hashing<T> work) {
        try {
            return work.apply(new ScramFormatter(mechanism));
        } catch (GeneralSecurityException failure) {
            throw new IllegalStateException("the JDK cannot compute " + mechanism, failure);
        }
    }

    /// @param salt gives each credential its salt
    static User withPassword(String name, String password, Function<ScramFormatter, byte[]> salt) {
        return of(name, scram -> derive(scram, password, salt.apply(scram), ITERATIONS));
    }

    private static User of(String name, Hashing<ScramCredential> credential) {
        return new User(
                name,
                MECHANISMS.stream()
                        .map(mechanism -> hash(mechanism, credential))
                        .map(ScramCredentialUtils::credentialToString)
                        .toList());
    }

    private static ScramCredential derive(
            ScramFormatter scram, String password, byte[] salt, int iterations)
            throws GeneralSecurityException {
        return scram.generateCredential(
                salt, scram.saltedPassword(password, salt, iterations), iterations);
    }

    ScramCredential credential(ScramMechanism mechanism) {
        return ScramCredentialUtils.credentialFromString(
                credentials.get(MECHANISMS.indexOf(mechanism)));
    }

    /// This user in the form that the cluster stores. Its password's id is a part of a hash.
    UserEntry entry() {
        UserEntry.Builder entry = UserEntry.newBuilder();
        MECHANISMS.forEach(
                mechanism -> entry.addCredentials(stored(mechanism, credential(mechanism))));
        return entry.setPasswordId(
                        entry.getCredentials(0).getStoredKey().asReadOnlyByteBuffer().getLong() | 1)
                .build();
    }

    public static Credential stored(ScramMechanism mechanism, ScramCredential credential) {
        return Credential.newBuilder()
                .setMechanism(mechanism.mechanismName())
                .setSalt(ByteString.copyFrom(credential.salt()))
                .setIterations(credential.iterations())
                .setStoredKey(ByteString.copyFrom(credential.storedKey()))
                .setServerKey(ByteString.copyFrom(credential.serverKey()))
                .build();
    }

    /// Whether a client can log in with each mechanism.
    boolean isWellFormed() {
        try {
            return credentials.size() == MECHANISMS.size()
                    && MECHANISMS.stream().allMatch(this::isWellFormed);
        } catch (IllegalArgumentException _) {
            return false;
        }
    }

    private boolean isWellFormed(ScramMechanism mechanism) {
        ScramCredential one = credential(mechanism);
        int length = hash(mechanism, scram -> scram.hash(new byte[0])).length;
        return one.salt().length > 0
                && one.storedKey().length == length
                && one.serverKey().length == length
                && one.iterations() >= mechanism.minIterations()
                && one.iterations() <= mechanism.maxIterations();
    }

    /// Takes milliseconds of CPU time.
    boolean hasPassword(String password) {
        ScramCredential stored = credential(ScramMechanism.SCRAM_SHA_256);
        ScramCredential given =
                hash(
                        ScramMechanism.SCRAM_SHA_256,
                        scram -> derive(scram, password, stored.salt(), stored.iterations()));
        return MessageDigest.isEqual(given.storedKey(), stored.storedKey());
    }

    @Override
    public String toString() {
        return name;
    }
}
