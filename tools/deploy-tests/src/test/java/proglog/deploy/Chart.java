package proglog.deploy;

import com.marcnuri.helm.Helm;
import com.marcnuri.helm.LintResult;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/// A copy of the chart with changed values, rendered by Helm.
record Chart(Path directory) {

    /// The name of the release.
    static final String RELEASE = "proglog";

    static final String NAMESPACE = "logs";

    /// Copies the chart into `scratch` without its minimum version of Kubernetes, because Helm
    /// assumes an old one here.
    static Chart in(Path scratch) {
        Path copy = scratch.resolve(Repository.CHART.getFileName());
        try (Stream<Path> files = Files.walk(Repository.CHART)) {
            Files.createDirectories(scratch);
            for (Path file : (Iterable<Path>) files::iterator) {
                Files.copy(file, copy.resolve(Repository.CHART.relativize(file).toString()));
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        Path about = copy.resolve("Chart.yaml");
        Yaml.write(about, Yaml.read(about).without("kubeVersion"));
        return new Chart(copy);
    }

    /// Merges a file of values, such as `values-kind.yaml`.
    Chart withFile(String name) {
        return with(Yaml.read(Repository.CHART.resolve(name)));
    }

    /// Merges the values in `yaml`.
    Chart with(String yaml) {
        return with(Yaml.read(yaml));
    }

    private Chart with(ObjectNode values) {
        Path file = directory.resolve("values.yaml");
        Yaml.write(file, Yaml.merge(Yaml.read(file), values));
        return this;
    }

    /// Renders as an upgrade; Helm assumes an installation here.
    Chart asUpgrade() {
        try (Stream<Path> files = Files.list(directory.resolve("templates"))) {
            for (Path file : (Iterable<Path>) files::iterator) {
                String text = Files.readString(file);
                Files.writeString(file, text.replace(".Release.IsInstall", "false"));
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        return this;
    }

    LintResult lint() {
        return new Helm(directory).lint().strict().call();
    }

    /// The rendered objects.
    List<ObjectNode> render() {
        return Yaml.readAll(
                new Helm(directory).template().withName(RELEASE).withNamespace(NAMESPACE).call());
    }

    /// The archive that users would install.
    Path pack(Path destination) {
        new Helm(directory).packageIt().withDestination(destination).call();
        try (Stream<Path> made = Files.list(destination)) {
            return made.filter(file -> file.toString().endsWith(".tgz")).findFirst().orElseThrow();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
