package proglog.suite;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import proglog.suite.samples.Inherited;

/// Reads its own class file.
final class TestClassTest extends Inherited {

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void hasTheTagsOfTheInheritedMethodsThatRun(boolean withSlow) {
        Module here = new Module(Path.of("../..").toAbsolutePath().normalize(), "tools/suite");

        assertThat(TestClass.of(here, withSlow))
                .filteredOn(test -> test.isCalled("TestClassTest"))
                .singleElement()
                .returns(withSlow, TestClass::isHeavy)
                .returns(withSlow, TestClass::isSlow)
                .matches(test -> test.tags().contains("seconds"), "has its superclass's own tag");
    }
}
