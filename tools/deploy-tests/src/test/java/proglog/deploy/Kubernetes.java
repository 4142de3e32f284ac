package proglog.deploy;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/// A Kubernetes of one machine, started by `.ci/with-kubernetes`, and its command-line tools. For
/// many threads.
final class Kubernetes implements AutoCloseable {

    private static final String SCRIPT = Repository.ROOT.resolve(".ci/with-kubernetes").toString();
    private static final List<String> VARIABLES =
            List.of("KUBECONFIG", "CONTAINERD_ADDRESS", "CONTAINERD_NAMESPACE", "PATH");

    private final Process process;
    private final Map<String, String> environment;

    private Kubernetes(Process process, Map<String, String> environment) {
        this.process = process;
        this.environment = environment;
    }

    /// Starts it; it ends with this process at the latest, because its command reads our pipe.
    static Kubernetes start() {
        List<String> command = new ArrayList<>(List.of(SCRIPT, "bash", "-c"));
        command.add(
                "for v in %s; do echo ${!v}; done; exec cat"
                        .formatted(String.join(" ", VARIABLES)));
        try {
            Process process = new ProcessBuilder(command).redirectError(Redirect.INHERIT).start();
            Map<String, String> environment = new HashMap<>();
            BufferedReader reader = process.inputReader();
            for (String variable : VARIABLES) {
                String value = reader.readLine();
                if (value == null) {
                    throw new AssertionError("no Kubernetes started; the reason is above");
                }
                environment.put(variable, value);
            }
            return new Kubernetes(process, Map.copyOf(environment));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /// Runs shell commands, which must succeed, and returns their output.
    String run(String commands) {
        return Program.run(List.of("bash", "-ec", commands), environment);
    }

    /// Runs shell commands.
    Program tryToRun(String commands) {
        return Program.tryToRun(List.of("bash", "-ec", commands), environment);
    }

    /// Copies images from the engine.
    void load(String... images) {
        run("docker save %s | ctr images import -".formatted(String.join(" ", images)));
    }

    /// The object that `kubectl get` prints.
    JsonNode get(String what) {
        return Yaml.read(run("kubectl get -o json " + what));
    }

    @Override
    public void close() {
        try {
            process.getOutputStream().close();
            process.waitFor();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
