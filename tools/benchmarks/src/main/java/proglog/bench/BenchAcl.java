package proglog.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import proglog.security.CasbinAuthorizer;

/// Writes access lists, `model.conf` and `policy.csv`, into a directory.
public final class BenchAcl {

    private static final String MODEL =
            """
            [request_definition]
            r = sub, obj, act
            [policy_definition]
            p = sub, obj, act
            [policy_effect]
            e = some(where (p.eft == allow))
            [matchers]
            m = r.sub == p.sub && r.obj == p.obj && r.act == p.act
            """;

    private BenchAcl() {}

    /// The client `root` may do everything.
    public static void writeForRoot(Path directory) throws IOException {
        writeForRoot(directory, List.of());
    }

    /// The same, also with these partitions.
    public static void writeForRoot(Path directory, List<String> logs) throws IOException {
        StringBuilder policy =
                new StringBuilder(
                        "p, root, *, produce\np, root, *, consume\np, root, *, inspect\n");
        for (String log : logs) {
            List.of("produce", "consume", "manage")
                    .forEach(action ->
                            policy.append("p, root, logs/%s, %s\n".formatted(log, action)));
        }
        write(directory, policy.toString());
    }

    /// Opens a new access list by which `subject-0` and so on may produce, `count` of them.
    public static CasbinAuthorizer open(Path directory, int count) throws IOException {
        write(
                directory,
                IntStream.range(0, count)
                        .mapToObj("p, subject-%s, *, produce\n"::formatted)
                        .collect(Collectors.joining()));
        return CasbinAuthorizer.open(
                directory.resolve("model.conf"), directory.resolve("policy.csv"));
    }

    private static void write(Path directory, String policy) throws IOException {
        Files.writeString(directory.resolve("model.conf"), MODEL);
        Files.writeString(directory.resolve("policy.csv"), policy);
    }
}
