package proglog.topics.access;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import proglog.topics.v1.UserEntry;

/// The expected prefixes of the server key and the stored key are those of Python's `hashlib`.
final class ScramHashesTest {

    @Test
    void hashesAPasswordInUtf8AsRfc5802Says() {
        UserEntry.Builder user = UserEntry.newBuilder();
        for (String mechanism : List.of("SCRAM-SHA-256", "SCRAM-SHA-512")) {
            user.addCredentialsBuilder()
                    .setMechanism(mechanism)
                    .setSalt(ByteString.copyFromUtf8("salt"))
                    .setIterations(4096);
        }

        assertThat(Passwords.rotate(user.build(), "Bleistift-ä-🔑").getCredentialsList())
                .map(one -> prefix(one.getServerKey()) + " " + prefix(one.getStoredKey()))
                .containsExactly(
                        "ffa856b6313d7206 897d9da704e0a781", "2b020e9311827863 c41d4466dc3e752b");
    }

    private static String prefix(ByteString key) {
        return HexFormat.of().formatHex(key.toByteArray(), 0, 8);
    }
}
