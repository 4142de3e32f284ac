package proglog.kafka.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import proglog.security.PrincipalName;
import proglog.security.Subject;
import proglog.topics.access.Need;

/// The command that a denied client is told grants what was denied, or there is none.
final class DenialTest {

    private static final Subject ANN = new Subject("ann");
    private static final InetSocketAddress ADDRESS =
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);

    private static String message(Subject client, Need need, String name) {
        Caller caller = new Caller(client, ADDRESS, Optional.empty());
        return String.valueOf(new Denial(need, name).of(caller).getMessage());
    }

    @Test
    void quotesBothNamesForAShell() {
        assertThat(message(ANN, Need.USE_GROUP, "bob's job"))
                .endsWith(": proglog acl add ann 'groups/bob'\\''s job' consume");
        assertThat(message(ANN, Need.USE_GROUP, "a'$(echo b)'"))
                .endsWith(": proglog acl add ann 'groups/a'\\''$(echo b)'\\''' consume");
        assertThat(message(new Subject("-a \"b\""), Need.CONSUME, "t"))
                .endsWith(": proglog acl add -- '-a \"b\"' logs/t consume");
    }

    @Test
    void grantsOnlyTheDeniedOperationToOnlyThatCertificate() {
        assertThat(message(PrincipalName.subject("CN=ann,O=shop"), Need.SEE_GROUP, "g"))
                .endsWith(": proglog acl add CN=ann,O=shop groups/g describe");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a,logs/*", "a,logs/pay", "a,cluster", "*", "a*", "a\nb", "a ", ""})
    void hasNoCommandForAGroupThatItWouldMisread(String group) {
        assertThat(message(ANN, Need.USE_GROUP, group)).doesNotContain("acl add", "\n");
    }

    @Test
    void hasNoCommandForATopicOrAClientThatSpellsSomethingElse() {
        assertThat(message(ANN, Need.CONSUME, "cluster:access")).doesNotContain("acl add");
        assertThat(message(ANN, Need.PRODUCER_ID, "")).endsWith("logs/<topic> is missing");
        assertThat(message(new Subject("User:root"), Need.CONSUME, "t")).doesNotContain("acl add");
    }
}
