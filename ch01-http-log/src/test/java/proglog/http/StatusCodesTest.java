package proglog.http;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import proglog.CorruptLogException;
import proglog.LogUnavailableException;
import proglog.OffsetOutOfRangeException;
import proglog.OffsetRange;
import proglog.OutcomeUnknownException;

/// [StatusCodes#of].
final class StatusCodesTest {

    @Test
    void tellTheClientWhatToDo() {
        assertThat(StatusCodes.of(new OffsetOutOfRangeException(1, new OffsetRange(0, 1))))
                .isEqualTo(404);
        assertThat(StatusCodes.of(LogUnavailableException.closed())).isEqualTo(503);
        assertThat(StatusCodes.of(new OutcomeUnknownException(""))).isEqualTo(504);
        assertThat(StatusCodes.of(new CorruptLogException(""))).isEqualTo(500);
    }

    @Test
    void treatASubclassLikeItsParent() {
        LogUnavailableException special = new LogUnavailableException("ask another") {};

        assertThat(StatusCodes.of(special)).isEqualTo(503);
    }
}
