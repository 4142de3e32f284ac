package proglog.checks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// The plugin that publishes to Maven Central ignores `maven.deploy.skip`, so it has a list.
final class PublishedModulesTest {

    @Test
    void excludesEveryModuleThatIsNotDeployed() throws IOException {
        Path root = Repository.enclosing().root();
        String parent = Files.readString(root.resolve("pom.xml"));
        List<String> skipped = new ArrayList<>();
        for (String module : values("module", parent)) {
            String pom = Files.readString(root.resolve(module).resolve("pom.xml"));
            if (values("maven.deploy.skip", pom).contains("true")) {
                skipped.add(
                        values("artifactId", pom.substring(pom.indexOf("</parent>"))).getFirst());
            }
        }

        assertThat(skipped).contains("torture");
        assertThat(values("excludeArtifact", parent)).containsExactlyInAnyOrderElementsOf(skipped);
    }

    private static List<String> values(String element, String xml) {
        return Pattern.compile("<" + element + ">([^<]+)<")
                .matcher(xml)
                .results()
                .map(found -> found.group(1))
                .toList();
    }
}
