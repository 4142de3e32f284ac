package proglog.deploy;

import io.grpc.ChannelCredentials;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The cluster of the Compose file, run by `docker compose`, or by the older `docker-compose` where
/// there is none. For one thread only.
///
/// @param command which of them
/// @param environment what the file asks for
/// @param ports where the engine puts the nodes
record Compose(List<String> command, Map<String, String> environment, List<Integer> ports)
        implements AutoCloseable {

    private static final List<List<String>> PROGRAMS =
            List.of(List.of("docker", "compose"), List.of("docker-compose"));

    /// The installed program, if any.
    static Optional<List<String>> program() {
        return PROGRAMS.stream()
                .filter(program ->
                        Program.tryToRun(with(program, "version"), Map.of()).exitCode() == 0)
                .findFirst();
    }

    private static List<String> with(List<String> program, String... words) {
        return Stream.concat(program.stream(), Stream.of(words)).toList();
    }

    /// Starts the nodes with these `certificates` and ports.
    static Compose up(
            List<String> program,
            Certificates certificates,
            List<Integer> ports,
            List<Integer> kafkaPorts) {
        Map<String, String> environment = new HashMap<>();
        environment.put("PROGLOG_IMAGE", ProglogImage.name());
        environment.put("PROGLOG_CERTS", certificates.readable().toString());
        environment.put("COMPOSE_PROJECT_NAME", "proglog" + ports.getFirst());
        environment.put("PROGLOG_KAFKA_LISTENERS", "PLAINTEXT://:9092");
        for (int node = 0; node < ports.size(); node++) {
            environment.put("PROGLOG_PORT_" + node, ports.get(node).toString());
            environment.put("PROGLOG_KAFKA_PORT_" + node, kafkaPorts.get(node).toString());
        }
        String file = Repository.CHAPTER.resolve("compose.yaml").toString();
        String kafka = Repository.CHAPTER.resolve("compose.kafka.yaml").toString();
        Compose compose = new Compose(with(program, "-f", file, "-f", kafka), environment, ports);
        try {
            compose.run("up", "-d");
            return compose;
        } catch (AssertionError failure) {
            compose.close();
            throw failure;
        }
    }

    /// Runs a Compose command, which must succeed.
    String run(String... words) {
        return Program.run(with(command, words), environment);
    }

    /// The name of the nodes' network.
    String network() {
        return environment.get("COMPOSE_PROJECT_NAME") + "_default";
    }

    /// The endpoints of the nodes.
    List<NodeEndpoint> endpoints(ChannelCredentials credentials) {
        List<NodeEndpoint> endpoints = new ArrayList<>();
        ports.forEach(port -> endpoints.add(new NodeEndpoint("127.0.0.1", port, credentials)));
        return endpoints;
    }

    /// Kills the nodes and deletes their data.
    @Override
    public void close() {
        run("down", "--volumes", "--timeout", "0");
    }
}
