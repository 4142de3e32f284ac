package proglog.course;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Properties;
import org.junit.jupiter.api.DisplayNameGenerator;

/// Shows a stage's test in an IDE as `08.03 commit`, which sorts in the order of the lesson. The
/// codes in the names of the classes do not. `./learn` writes the titles into the project's
/// settings for JUnit, and names this class there.
final class StageTitles extends DisplayNameGenerator.Standard {

    @Override
    public String generateDisplayNameForClass(Class<?> test) {
        Properties settings = new Properties();
        try (InputStream file = test.getResourceAsStream("/junit-platform.properties")) {
            if (file != null) {
                settings.load(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return settings.getProperty(
                "proglog.stages.title." + test.getSimpleName(),
                super.generateDisplayNameForClass(test));
    }
}
