package proglog.security;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.casbin.jcasbin.model.Model;

/// Digests of what the files of an ACL mean, by which servers compare theirs. Comments, spacing,
/// line ends, repetitions and an order without effect do not count.
final class FileDigests {

    private static final int BYTES = 8;

    private FileDigests() {}

    /// The digests of the definitions and of the policy in `model`, by the names of their files.
    static Map<String, String> ofAcl(Model model) {
        List<String> definitions = new ArrayList<>();
        List<String> lines = new ArrayList<>();
        model.model.values().stream()
                .flatMap(section -> section.values().stream())
                .forEach(one -> {
                    definitions.add(one.key + "=" + one.value.replaceAll("\\s", ""));
                    one.policy.forEach(line -> lines.add(PolicyCsv.line(one.key, line)));
                });
        boolean firstMatchWins = definitions.stream().anyMatch(one -> one.startsWith("e=priority"));
        return Map.of(
                "ACL model file",
                digest(definitions.stream().sorted()),
                "ACL policy file",
                digest(firstMatchWins ? lines.stream() : lines.stream().sorted()));
    }

    private static String digest(Stream<String> lines) {
        String text = lines.distinct().collect(Collectors.joining("\n"));
        try {
            MessageDigest sha = MessageDigest.getInstance("SHA-256");
            return HexFormat.of()
                    .formatHex(sha.digest(text.getBytes(StandardCharsets.UTF_8)), 0, BYTES);
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("the JDK lacks SHA-256", impossible);
        }
    }
}
