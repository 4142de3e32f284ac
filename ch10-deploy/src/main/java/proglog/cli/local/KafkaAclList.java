package proglog.cli.local;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import proglog.topics.v1.RuleEntry;
import proglog.topics.v1.RuleEntry.Operation;
import proglog.topics.v1.RuleEntry.Resource;

/// Reads what `kafka-acls --list` prints:
///
/// ```text
/// Current ACLs for resource `ResourcePattern(resourceType=TOPIC, name=pay, patternType=LITERAL)`:
///     (principal=User:bob, host=*, operation=READ, permissionType=DENY)
/// ```
///
/// Any other line is an error, because a denial that is skipped would leave access open.
final class KafkaAclList {

    private static final Pattern RESOURCE =
            Pattern.compile(
                    "Current ACLs for resource `ResourcePattern\\(resourceType=(\\w+), name=(.*),"
                            + " patternType=(LITERAL|PREFIXED)\\)`:");
    private static final Pattern ENTRY =
            Pattern.compile(
                    "\\(principal=(.*), host=(.+), operation=(\\w+),"
                            + " permissionType=(ALLOW|DENY)\\)");
    private static final Pattern PRINCIPAL = Pattern.compile("ACLs for principal `.*`");

    private KafkaAclList() {}

    /// The rules in `file`, which may be in UTF-16, as PowerShell writes it.
    static List<RuleEntry> parse(byte[] file) {
        List<RuleEntry> rules = new ArrayList<>();
        Optional<RuleEntry> resource = Optional.empty();
        List<String> lines = text(file).lines().map(String::strip).toList();
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i);
            Matcher heading = RESOURCE.matcher(line);
            Matcher entry = ENTRY.matcher(line);
            try {
                if (heading.matches()) {
                    resource = Optional.of(resource(heading));
                } else if (entry.matches()) {
                    rules.add(rule(resource.orElseThrow(IllegalArgumentException::new), entry));
                } else if (!line.isEmpty() && !PRINCIPAL.matcher(line).matches()) {
                    throw new IllegalArgumentException();
                }
            } catch (IllegalArgumentException unknown) {
                throw new IllegalArgumentException(
                        "line %s is not as kafka-acls --list prints it, so nothing was added: %s"
                                .formatted(i + 1, line),
                        unknown);
            }
        }
        if (rules.isEmpty()) {
            throw new IllegalArgumentException(
                    "the list has no binding; kafka-acls --list prints one");
        }
        return rules;
    }

    private static String text(byte[] file) {
        Charset charset = UTF_8;
        if (file.length > 1 && (file[0] == (byte) 0xFF || file[1] == 0)) {
            charset = UTF_16LE;
        } else if (file.length > 1 && (file[0] == (byte) 0xFE || file[0] == 0)) {
            charset = UTF_16BE;
        }
        try {
            return charset.newDecoder()
                    .decode(ByteBuffer.wrap(file))
                    .toString()
                    .replace("\uFEFF", "");
        } catch (CharacterCodingException malformed) {
            throw new IllegalArgumentException("the list is neither UTF-8 nor UTF-16", malformed);
        }
    }

    private static RuleEntry resource(Matcher heading) {
        return RuleEntry.newBuilder()
                .setResource(Resource.valueOf("RESOURCE_" + heading.group(1)))
                .setName(heading.group(2))
                .setIsPrefix(heading.group(3).equals("PREFIXED"))
                .build();
    }

    private static RuleEntry rule(RuleEntry resource, Matcher entry) {
        return resource.toBuilder()
                .setPrincipal(entry.group(1))
                .setHost(entry.group(2).equals("*") ? "" : entry.group(2))
                .setOperation(Operation.valueOf("OPERATION_" + entry.group(3)))
                .setDenies(entry.group(4).equals("DENY"))
                .build();
    }
}
