package proglog.suite;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

final class HostTest {

    private static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();
    private static final Module GUEST = new Module(ROOT, "ch09-loadbalance");
    private static final Module LAST = new Module(ROOT, "ch10-deploy");

    @Test
    void aGuestSharesTheJvmsOfItsHost() {
        for (List<Module> modules : List.of(List.of(GUEST, LAST), List.of(LAST, GUEST))) {
            assertThat(modules.stream().map(Host.among(modules)))
                    .containsOnly(new Host(LAST, List.of(GUEST)));
        }
    }

    @Test
    void aGuestRunsAloneIfItsHostTakesNoPart() {
        assertThat(Host.among(List.of(GUEST)).apply(GUEST)).isEqualTo(Host.alone(GUEST));
    }
}
