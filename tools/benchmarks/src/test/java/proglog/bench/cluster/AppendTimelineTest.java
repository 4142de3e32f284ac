package proglog.bench.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.lang.reflect.Method;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import proglog.bench.Figure;
import proglog.bench.cluster.AppendTrace.Span;

final class AppendTimelineTest {

    private final AppendTrace trace = new AppendTrace();
    private final Span call = span(1_000, 1_000);

    @ParameterizedTest
    @EnumSource
    void tracesMethodsThatExist(AppendStep step) throws ClassNotFoundException {
        String[] names = step.method().split("::");

        assertThat(Class.forName(names[0], false, getClass().getClassLoader()).getDeclaredMethods())
                .extracting(Method::getName)
                .contains(names[1]);
    }

    @Test
    void drawsEachStepWhereItBegins() throws IOException {
        addAllSteps();

        List<Figure> figures = AppendTimeline.figures(List.of(call), trace);

        assertThat(figures)
                .extracting(Figure::value)
                .containsExactly(0d, 100d, 200d, 300d, 400d, 500d, 600d, 700d, 800d, 900d);
        assertThat(TimelinePicture.of(figures))
                .contains(
                        "leader: apply and answer (thread)</text>\n"
                                + "<rect x=\"760\" y=\"6\" width=\"20\"");
    }

    @Test
    void ignoresAFollowerThatIsStillAtTheAppendBefore() {
        addAllSteps();
        trace.add(AppendStep.FOLLOWER_SYNC, span(1_010, 50));

        assertThat(trace.stepsOf(call)).containsEntry(AppendStep.FOLLOWER_SYNC, span(1_700, 50));
    }

    @Test
    void failsIfNoAppendHasAllSteps() {
        addAllSteps();

        assertThatIOException()
                .isThrownBy(() -> AppendTimeline.figures(List.of(span(1_000, 850)), trace))
                .withMessageContaining("needs the engine jraft");
    }

    private void addAllSteps() {
        long begin = 1_000;
        for (AppendStep step : AppendStep.values()) {
            begin += 100;
            trace.add(step, span(begin, 50));
        }
    }

    private static Span span(long beginMicros, long micros) {
        Instant begin = Instant.EPOCH.plusNanos(1_000 * beginMicros);
        return new Span("thread", begin, begin.plusNanos(1_000 * micros));
    }
}
