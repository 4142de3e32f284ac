package proglog.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ShareTest {

    @Test
    void isAFractionOfWhatTheOthersLeave() {
        Share share = new Share(6);

        assertThat(share.of(1600, 0)).isEqualTo(1200);
        assertThat(share.of(1600, 1200)).isEqualTo(300);
        assertThat(share.of(1600, 2000)).isZero();
    }

    @ParameterizedTest
    @CsvSource({
        "console-consumer-41213, console-consumer-#",
        "job-c3f09a1e-bead-4d2a-9f00-5b1c2d3e4f5a, job-#",
        "c3f09a1e-bead-4d2a-9f00-5b1c2d3e4f5a, #",
        "job_2027-01-02T10:00, job_#",
        "job-xk2lp, job-#",
        "job-xkzlp, job-*",
        "group17, group#",
        "billing, billing"
    })
    void namesThatAProgramMakesUpAreOneFamily(String name, String family) {
        assertThat(Share.family(name)).isEqualTo(family);
    }
}
