package proglog.topics.access;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import proglog.topics.v1.UserEntry;

/// Which connections a change of a password ends, by the id that they remember.
final class PasswordsTest {

    private static final UserEntry USER = Passwords.replace(UserEntry.getDefaultInstance(), "new");

    @Test
    void theSamePasswordChangesNothing() {
        assertThat(Passwords.replace(USER, "new")).isEqualTo(USER);
    }

    @Test
    void repeatingWhatKafkasToolsHaveSetEndsTheConnectionsOfTheOlderPassword() {
        UserEntry setByKafka = USER.toBuilder().removeCredentials(0).clearHasOnePassword().build();

        assertThat(Passwords.replace(setByKafka, "new").getPasswordId())
                .isNotEqualTo(setByKafka.getPasswordId());
    }
}
