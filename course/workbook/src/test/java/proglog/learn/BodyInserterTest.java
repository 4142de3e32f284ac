package proglog.learn;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

/// The reference's methods in a reader's file that has no place for some of them.
final class BodyInserterTest {

    private static final Source REFERENCE =
            Source.parse(
                    "Calc.java",
                    """
                    class Calc {
                        @Task("3.1")
                        int twice(int a) {
                            return add(a, a);
                        }

                        @Task("3.1")
                        private int add(int a, int b) {
                            return a + b;
                        }
                    }
                    """);
    private static final Method TWICE = REFERENCE.tasks().getFirst();
    private static final Method ADD = REFERENCE.tasks().getLast();

    @Test
    void bringsBackAPrivateMethodThatIsNeeded() {
        Source own =
                Source.parse("Calc.java", "class Calc {\n    int twice(int a) { return 0; }\n}\n");
        BodyInserter inserter = new BodyInserter(own, REFERENCE);
        String body = REFERENCE.body(TWICE);

        assertThat(inserter.with(Map.of(TWICE, body, ADD, REFERENCE.body(ADD))))
                .isEqualTo(
                        """
                        class Calc {
                            int twice(int a) {
                                return add(a, a);
                            }

                            @Task("3.1")
                            private int add(int a, int b) {
                                return a + b;
                            }
                        }
                        """);
    }

    @Test
    void aBlankMethodThatIsNeverCalledIsNeedless() {
        Source blank = Source.parse("Calc.java", Blank.starter(REFERENCE));
        Method twice = blank.tasks().getFirst();
        Source own = Source.parse("Calc.java", blank.with(Map.of(twice, "{ return 2 * a; }")));
        Source other =
                Source.parse("Calc.java", blank.with(Map.of(twice, "{ return add(a, a); }")));

        assertThat(own.isNeedless(own.tasks().getLast())).isTrue();
        assertThat(other.isNeedless(other.tasks().getLast())).isFalse();
    }

    @Test
    void aCallOfAnOverloadDoesNotNeedTheBlankMethod() {
        String overload = "private int add(int a) { return 2 * a; }";

        assertThat(isAddNeedless("{ return add(a); }" + overload)).isTrue();
        assertThat(isAddNeedless("{ return apply(this::add, a); }" + overload)).isTrue();
        assertThat(isAddNeedless("{ return this.add(a, a); }" + overload)).isFalse();
        assertThat(isAddNeedless("{ return apply(this::add, a); }")).isFalse();
    }

    @Test
    void aCommentCallsNothing() {
        assertThat(isAddNeedless("{ return 2 * a; /* add(a, a) */ }")).isTrue();
    }

    private static boolean isAddNeedless(String bodyOfTwice) {
        Source blank = Source.parse("Calc.java", Blank.starter(REFERENCE));
        Source own =
                Source.parse(
                        "Calc.java", blank.with(Map.of(blank.tasks().getFirst(), bodyOfTwice)));
        return own.isNeedless(own.tasks().getLast());
    }
}
