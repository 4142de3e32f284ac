package proglog.cli.local;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.Charset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import proglog.topics.v1.RuleEntry;
import proglog.topics.v1.RuleEntry.Operation;
import proglog.topics.v1.RuleEntry.Resource;

/// The output of `kafka-acls --list`, as people save it.
public final class KafkaAclListTest {

    public static final String LIST =
            """
            Current ACLs for resource `ResourcePattern(resourceType=TOPIC, name=pay, patternType=PREFIXED)`:\s
             \t(principal=User:*, host=*, operation=READ, permissionType=ALLOW)
            \t(principal=User:CN=bob, O=shop, host=10.0.0.7, operation=ALL, permissionType=DENY)\s

            Current ACLs for resource `ResourcePattern(resourceType=GROUP, name=a, b, patternType=LITERAL)`:
            \t(principal=User:app, host=*, operation=WRITE, permissionType=ALLOW)
            """;

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void readsEveryBinding(String charset) {
        byte[] saved = ("\uFEFF" + LIST.replace("\n", "\r\n")).getBytes(Charset.forName(charset));
        RuleEntry pay =
                RuleEntry.newBuilder()
                        .setResource(Resource.RESOURCE_TOPIC)
                        .setName("pay")
                        .setIsPrefix(true)
                        .build();

        assertThat(KafkaAclList.parse(saved))
                .containsExactly(
                        pay.toBuilder()
                                .setPrincipal("User:*")
                                .setOperation(Operation.OPERATION_READ)
                                .build(),
                        pay.toBuilder()
                                .setPrincipal("User:CN=bob, O=shop")
                                .setHost("10.0.0.7")
                                .setOperation(Operation.OPERATION_ALL)
                                .setDenies(true)
                                .build(),
                        RuleEntry.newBuilder()
                                .setResource(Resource.RESOURCE_GROUP)
                                .setName("a, b")
                                .setPrincipal("User:app")
                                .setOperation(Operation.OPERATION_WRITE)
                                .build());
    }

    @Test
    void skipsNoLineThatItCannotRead() {
        assertThatThrownBy(() -> KafkaAclList.parse(LIST.replace("=DENY)", "=DEN").getBytes(UTF_8)))
                .hasMessageStartingWith("line 3 is not as kafka-acls --list prints it");
        assertThatThrownBy(() -> KafkaAclList.parse(new byte[0]))
                .hasMessageContaining("no binding");
    }
}
