package proglog.loadbalance;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import java.util.stream.Stream;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.Test;
import proglog.Background;

/// What the resolver does when its watches fail. The test speaks for servers that are silent.
final class ResolverErrorsTest {
    @Test
    void theFirstRejectedHandshakeIsNewsAndTheSecondIsNot() {
        Status rejected =
                Status.UNAVAILABLE.withCause(new SSLHandshakeException("bad certificate"));
        try (ScriptedServer silent = ScriptedServer.start();
                Resolving resolving = Resolving.start(silent.address())) {
            Background.until(() -> silent.listeners() == 1);

            Stream.of(Status.UNAVAILABLE, rejected, rejected, Status.UNAUTHENTICATED)
                    .forEach(reason -> resolving.lose(silent.address(), reason));

            Background.until(() -> resolving.last().startsWith("UNAUTHENTICATED"));
            assertThat(resolving.rejections()).containsExactly(false, true, true);
            assertThat(resolving.told().get(1)).endsWith("bad certificate");
        }
    }

    @Test
    void fallsBackOnTheOtherServersAndThenOnTheSeeds() {
        try (ScriptedServer seed = ScriptedServer.start();
                ScriptedServer b = ScriptedServer.start();
                ScriptedServer c = ScriptedServer.start()) {
            try (Resolving resolving = Resolving.start(seed.address())) {
                Background.until(() -> seed.listeners() == 1);
                resolving.hear(seed.address(), 1, b.follows(), c.leads());
                Background.until(() -> b.listeners() + c.listeners() == 2);
                resolving.hear(b.address(), 2, b.leads(), c.follows());
                resolving.hear(c.address(), 1, b.follows(), c.leads());
                Background.until(() -> seed.listeners() == 0);

                resolving.lose(b.address(), Status.UNAVAILABLE);
                Background.until(() -> resolving.last().endsWith(c.address() + "*"));

                resolving.lose(c.address(), Status.UNAVAILABLE);
                Background.until(() -> seed.listeners() + b.listeners() + c.listeners() == 3);
            }
            Background.until(() -> seed.listeners() == 0);
        }
    }
}
