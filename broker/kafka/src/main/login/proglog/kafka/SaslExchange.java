package proglog.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javax.security.sasl.SaslException;
import org.apache.kafka.common.security.scram.ScramCredential;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.apache.kafka.common.security.scram.internals.ScramMessages.ClientFinalMessage;
import org.apache.kafka.common.security.scram.internals.ScramMessages.ClientFirstMessage;
import org.apache.kafka.common.security.scram.internals.ScramMessages.ServerFinalMessage;
import org.apache.kafka.common.security.scram.internals.ScramMessages.ServerFirstMessage;
import org.jspecify.annotations.Nullable;

/// The server's side of one SASL exchange: PLAIN (RFC 4616) or SCRAM (RFC 5802). An unknown user
/// gets the same messages and the same work as a wrong password. For one thread at a time.
///
/// Kafka's library parses SCRAM's messages and computes its hashes. The library's `ScramSaslServer`
/// would join these steps, too, but it rejects librdkafka before 2.6.1, which repeats its own nonce
/// in front of the server's.
final class SaslExchange {

    private static final String PLAIN = "PLAIN";
    static final List<String> MECHANISMS = List.of("SCRAM-SHA-256", "SCRAM-SHA-512", PLAIN);

    // The library's regular expressions take stack for each character.
    private static final int TOKEN_BYTES = 1024;
    private static final Failure MALFORMED = new Failure(Optional.empty(), "malformed token");

    private final String mechanism;
    private final Supplier<UsersFile> users;
    private @Nullable Begun begun; // between SCRAM's two steps

    /// What a client's token leads to.
    sealed interface Outcome {}

    @SuppressWarnings("ArrayRecordComponent") // it is only passed on
    record Challenge(byte[] token) implements Outcome {}

    @SuppressWarnings("ArrayRecordComponent") // likewise
    record Success(User user, byte[] token) implements Outcome {}

    /// It has no text of the client's, who may have sent the password in any field.
    ///
    /// @param user empty unless the user exists
    /// @param reason for the audit log, never for the client
    record Failure(Optional<User> user, String reason) implements Outcome {}

    private record Begun(User user, ClientFirstMessage client, ServerFirstMessage server) {}

    /// @param mechanism one of [#MECHANISMS]
    SaslExchange(String mechanism, Supplier<UsersFile> users) {
        this.mechanism = mechanism;
        this.users = users;
    }

    /// Whether [#evaluate] hashes a password, which takes milliseconds. With SCRAM the client does.
    boolean hashesPassword() {
        return mechanism.equals(PLAIN);
    }

    /// Takes the client's next token. The exchange goes on only after a [Challenge].
    Outcome evaluate(byte[] token) {
        if (token.length > TOKEN_BYTES) {
            return MALFORMED;
        } else if (hashesPassword()) {
            return plain(new String(token, UTF_8).split("\0", -1));
        }
        ScramMechanism kind = ScramMechanism.forMechanismName(mechanism);
        return User.hash(
                kind,
                scram -> {
                    try {
                        return begun == null
                                ? challenge(kind, scram, new ClientFirstMessage(token))
                                : verify(kind, scram, begun, new ClientFinalMessage(token));
                    } catch (SaslException | RuntimeException _) { // its message quotes the token
                        return MALFORMED;
                    }
                });
    }

    private Outcome plain(String[] fields) {
        if (fields.length != 3 || fields[2].isEmpty()) {
            return MALFORMED;
        }
        User user = users.get().userOrDecoy(fields[1]);
        return verdict(user, fields[0], user.hasPassword(fields[2]), new byte[0]);
    }

    private Outcome challenge(ScramMechanism kind, ScramFormatter scram, ClientFirstMessage first) {
        User user = users.get().userOrDecoy(ScramFormatter.username(first.saslName()));
        ScramCredential stored = user.credential(kind);
        var challenge =
                new ServerFirstMessage(
                        first.nonce(),
                        scram.secureRandomString(),
                        stored.salt(),
                        stored.iterations());
        begun = new Begun(user, first, challenge);
        return new Challenge(challenge.toBytes());
    }

    private Outcome verify(
            ScramMechanism kind, ScramFormatter scram, Begun first, ClientFinalMessage last)
            throws GeneralSecurityException {
        String nonce = first.server().nonce();
        if (!List.of(nonce, first.client().nonce() + nonce).contains(last.nonce())) {
            return MALFORMED;
        }
        ScramCredential stored = first.user().credential(kind);
        byte[] ofClient =
                scram.clientSignature(stored.storedKey(), first.client(), first.server(), last);
        byte[] ofServer =
                scram.serverSignature(stored.serverKey(), first.client(), first.server(), last);
        return verdict(
                first.user(),
                first.client().authorizationId(),
                MessageDigest.isEqual(scram.storedKey(ofClient, last.proof()), stored.storedKey()),
                new ServerFinalMessage(null, ofServer).toBytes());
    }

    private Outcome verdict(User claimed, String authorizationId, boolean isProved, byte[] token) {
        Optional<User> user = users.get().find(claimed.name());
        if (user.isEmpty()) {
            return new Failure(user, "unknown user");
        } else if (!isProved) {
            return new Failure(user, "wrong password");
        } else if (!authorizationId.isEmpty() && !authorizationId.equals(claimed.name())) {
            return new Failure(user, "the authorization id is not the user's name");
        }
        return new Success(claimed, token);
    }
}
