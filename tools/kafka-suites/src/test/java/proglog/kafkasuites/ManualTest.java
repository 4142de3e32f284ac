package proglog.kafkasuites;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class ManualTest {

    @Test
    void hasOnlyTheRowsOfTheTablesOfDifferences() {
        String page =
                """
                ## What is not supported

                | feature | what a client gets |
                |---|---|
                | quotas | an error |

                ## Settings

                | setting | effect |
                |---|---|
                | retention | a limit |

                ## What differs from Kafka

                | subject | in Proglog |
                |---|---|
                | `acks` | a majority |
                """;

        assertThat(Manual.parse(page.lines().toList()).rows())
                .containsExactlyInAnyOrder("quotas", "`acks`");
    }
}
