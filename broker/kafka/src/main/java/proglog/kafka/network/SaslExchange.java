package proglog.kafka.network;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import javax.security.sasl.SaslException;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.apache.kafka.common.security.scram.internals.ScramMessages.ClientFinalMessage;
import org.apache.kafka.common.security.scram.internals.ScramMessages.ClientFirstMessage;
import org.apache.kafka.common.security.scram.internals.ScramMessages.ServerFinalMessage;
import org.apache.kafka.common.security.scram.internals.ScramMessages.ServerFirstMessage;
import org.jspecify.annotations.Nullable;
import proglog.kafka.network.Accounts.Session;
import proglog.topics.v1.Credential;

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
    private final Supplier<Accounts> users;
    private @Nullable Begun begun; // between SCRAM's two steps

    /// What a client's token leads to.
    sealed interface Outcome {}

    @SuppressWarnings("ArrayRecordComponent") // it is only passed on
    record Challenge(byte[] token) implements Outcome {}

    @SuppressWarnings("ArrayRecordComponent") // likewise
    record Success(Session session, byte[] token) implements Outcome {}

    /// It has no text of the client's, who may have sent the password in any field.
    ///
    /// @param user empty unless the user exists
    /// @param reason for the audit log, never for the client
    record Failure(Optional<String> user, String reason) implements Outcome {}

    private record Begun(
            String user,
            Map<Long, Credential> credentials,
            ClientFirstMessage client,
            ServerFirstMessage server) {}

    /// @param mechanism one of [#MECHANISMS]
    SaslExchange(String mechanism, Supplier<Accounts> users) {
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
                                : verify(scram, begun, new ClientFinalMessage(token));
                    } catch (SaslException | RuntimeException _) { // its message quotes the token
                        return MALFORMED;
                    }
                });
    }

    private Outcome plain(String[] fields) {
        if (fields.length != 3 || fields[2].isEmpty()) {
            return MALFORMED;
        }
        Accounts now = users.get();
        for (ScramMechanism kind : User.MECHANISMS) {
            Map<Long, Credential> credentials = now.credentials(fields[1], kind);
            Credential salted = credentials.values().iterator().next();
            byte[] key =
                    User.hash(
                            kind,
                            scram ->
                                    scram.storedKey(
                                            scram.clientKey(
                                                    scram.saltedPassword(
                                                            fields[2],
                                                            salted.getSalt().toByteArray(),
                                                            salted.getIterations()))));
            for (Map.Entry<Long, Credential> one : credentials.entrySet()) {
                if (MessageDigest.isEqual(key, one.getValue().getStoredKey().toByteArray())) {
                    return proved(new Session(fields[1], one.getKey()), fields[0], new byte[0]);
                }
            }
        }
        return unproved(fields[1]);
    }

    private Outcome challenge(ScramMechanism kind, ScramFormatter scram, ClientFirstMessage first) {
        String user = ScramFormatter.username(first.saslName());
        Map<Long, Credential> credentials = users.get().credentials(user, kind);
        Credential salted = credentials.values().iterator().next();
        var challenge =
                new ServerFirstMessage(
                        first.nonce(),
                        scram.secureRandomString(),
                        salted.getSalt().toByteArray(),
                        salted.getIterations());
        begun = new Begun(user, credentials, first, challenge);
        return new Challenge(challenge.toBytes());
    }

    private Outcome verify(ScramFormatter scram, Begun first, ClientFinalMessage last)
            throws GeneralSecurityException {
        String nonce = first.server().nonce();
        if (!List.of(nonce, first.client().nonce() + nonce).contains(last.nonce())) {
            return MALFORMED;
        }
        for (Map.Entry<Long, Credential> one : first.credentials().entrySet()) {
            byte[] storedKey = one.getValue().getStoredKey().toByteArray();
            byte[] serverKey = one.getValue().getServerKey().toByteArray();
            byte[] ofClient =
                    scram.clientSignature(storedKey, first.client(), first.server(), last);
            byte[] ofServer =
                    scram.serverSignature(serverKey, first.client(), first.server(), last);
            if (MessageDigest.isEqual(scram.storedKey(ofClient, last.proof()), storedKey)) {
                return proved(
                        new Session(first.user(), one.getKey()),
                        first.client().authorizationId(),
                        new ServerFinalMessage(null, ofServer).toBytes());
            }
        }
        return unproved(first.user());
    }

    private Outcome unproved(String user) {
        return users.get().has(user)
                ? new Failure(Optional.of(user), "wrong password")
                : new Failure(Optional.empty(), "unknown user");
    }

    private Outcome proved(Session session, String authorizationId, byte[] token) {
        if (!users.get().has(session.user())) {
            return unproved(session.user());
        }
        return authorizationId.isEmpty() || authorizationId.equals(session.user())
                ? new Success(session, token)
                : new Failure(
                        Optional.of(session.user()), "the authorization id is not the user's name");
    }
}
