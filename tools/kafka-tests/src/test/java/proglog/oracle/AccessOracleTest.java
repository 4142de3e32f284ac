package proglog.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialAlteration;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AccessControlEntryFilter;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourcePatternFilter;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import proglog.Background;
import proglog.FreePorts;
import proglog.clients.LocalCluster;
import proglog.clients.Program;

/// A node responds to the requests about ACL bindings and SCRAM credentials as Kafka does. This
/// needs a Kafka with an authorizer and a node with TLS, which [KafkaOracleTest] has not.
@Tag("external")
@Tag("seconds")
@Tag("slow")
final class AccessOracleTest {

    private static final long SEED =
            Long.parseLong(System.getenv().getOrDefault("ACCESS_ORACLE_SEED", "1"));
    private static final int STEPS = 120;
    private static final List<String> PRINCIPALS =
            List.of("User:ann", "User:CN=bob", "User:CN=ann,O=shop", "User:*", "Group:ann");
    private static final List<String> HOSTS = List.of("*", "*", "10.0.0.7", "a.example");
    private static final List<String> NAMES = List.of("a", "ab", "a*b", "*");
    private static final List<String> USERS = List.of("ann", "bob", "");

    private final Random random = new Random(SEED);
    private final Map<String, Set<ScramMechanism>> mechanisms = new HashMap<>(); // by user

    /// One request, whose outcome is a text that does not depend on any order.
    private record Step(
            String name,
            Function<Admin, String> outcome,
            List<UserScramCredentialAlteration> credentials) {

        Step(String name, Function<Admin, String> outcome) {
            this(name, outcome, List.of());
        }
    }

    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void respondsAsKafkaDoes(@TempDir Path directory) throws Exception {
        var cluster = new LocalCluster(directory, Map.of());
        String classPath = download(cluster);
        List<Integer> ports = FreePorts.row(2);
        try (var up = Background.start(() -> cluster.proglog("up", "1"));
                Program _ = startKafka(cluster, classPath, ports, directory)) {
            up.result(Duration.ofMinutes(4));
            try (Admin kafka =
                            Admin.create(
                                    Map.of("bootstrap.servers", "127.0.0.1:" + ports.getFirst()));
                    Admin node =
                            Admin.create(
                                    Utils.loadProps(
                                            cluster.file("client.properties").toString()))) {
                assertThat(kafka.describeCluster().nodes().get()).hasSize(1);
                for (int i = 0; i < STEPS; i++) {
                    Step change = random.nextBoolean() ? aboutBindings() : aboutUsers();
                    String ofKafka = change.outcome().apply(kafka);
                    assertThat(change.outcome().apply(node))
                            .as("seed %s, step %s: %s", SEED, i, change.name())
                            .isEqualTo(ofKafka);
                    for (var one : change.credentials()) {
                        if (ofKafka.contains(one.user() + ": null") && !one.user().isEmpty()) {
                            endReplacedPassword(one, kafka);
                        }
                    }
                    // Kafka's broker learns of a change some time after its controller.
                    Step list = list();
                    String shown = list.outcome().apply(node);
                    Instant end = Instant.now().plusSeconds(10);
                    Background.until(() ->
                            list.outcome().apply(kafka).equals(shown)
                                    || Instant.now().isAfter(end));
                    assertThat(shown)
                            .as("seed %s, step %s: %s", SEED, i, list.name())
                            .isEqualTo(list.outcome().apply(kafka));
                }
            }
        } finally {
            cluster.proglog("down");
        }
    }

    private static String download(LocalCluster cluster) throws Exception {
        try {
            return cluster.downloadKafka();
        } catch (AssertionError failure) {
            Assumptions.assumeTrue(
                    "true".equals(System.getenv("REQUIRE_KAFKA_CLIENTS")), "needs Kafka's broker");
            throw failure;
        }
    }

    private static Program startKafka(
            LocalCluster programs, String classPath, List<Integer> ports, Path directory)
            throws Exception {
        String text =
                """
                process.roles=broker,controller
                node.id=1
                controller.quorum.voters=1@127.0.0.1:%2$s
                controller.listener.names=CONTROLLER
                listeners=PLAINTEXT://127.0.0.1:%1$s,CONTROLLER://127.0.0.1:%2$s
                log.dirs=%3$s
                controller.quorum.append.linger.ms=0
                authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
                super.users=User:ANONYMOUS
                """
                        .formatted(ports.get(0), ports.get(1), directory.resolve("kafka"));
        String settings =
                Files.writeString(directory.resolve("server.properties"), text).toString();
        programs.start(
                        "",
                        Program.kafka(
                                classPath,
                                "kafka.tools.StorageTool",
                                "format",
                                "-t",
                                "b3JhY2xlLW9mLXByb2dsbw",
                                "-c",
                                settings))
                .result();
        return programs.start("", Program.kafka(classPath, "kafka.Kafka", settings));
    }

    private Step aboutBindings() {
        if (random.nextInt(4) == 0) {
            AclBindingFilter filter = filter();
            return new Step(
                    "delete " + filter,
                    admin ->
                            outcome(
                                    admin.deleteAcls(List.of(filter))
                                            .all()
                                            .thenApply(AccessOracleTest::sorted)));
        }
        ResourceType type =
                any(
                        Stream.of(ResourceType.values())
                                .filter(one -> one.code() > ResourceType.ANY.code())
                                .toList());
        String name =
                type == ResourceType.CLUSTER ? any(List.of("kafka-cluster", "other")) : any(NAMES);
        PatternType pattern = any(List.of(PatternType.LITERAL, PatternType.PREFIXED));
        AclOperation operation =
                random.nextBoolean()
                        ? AclOperation.READ
                        : any(
                                Stream.of(AclOperation.values())
                                        .filter(one -> one.code() > AclOperation.ANY.code())
                                        .toList());
        var binding =
                new AclBinding(
                        new ResourcePattern(type, name, pattern),
                        new AccessControlEntry(
                                any(PRINCIPALS),
                                any(HOSTS),
                                operation,
                                any(List.of(AclPermissionType.ALLOW, AclPermissionType.DENY))));
        return new Step(
                "create " + binding, admin -> outcome(admin.createAcls(List.of(binding)).all()));
    }

    // It names a principal, which leaves out the rules of the node's policy file.
    private AclBindingFilter filter() {
        return new AclBindingFilter(
                new ResourcePatternFilter(
                        any(List.of(ResourceType.ANY, ResourceType.TOPIC, ResourceType.GROUP)),
                        random.nextBoolean() ? null : any(NAMES),
                        any(
                                List.of(
                                        PatternType.ANY,
                                        PatternType.MATCH,
                                        PatternType.LITERAL,
                                        PatternType.PREFIXED))),
                new AccessControlEntryFilter(
                        any(PRINCIPALS),
                        null,
                        any(List.of(AclOperation.ANY, AclOperation.ANY, AclOperation.READ)),
                        AclPermissionType.ANY));
    }

    private Step aboutUsers() {
        List<UserScramCredentialAlteration> changes =
                Stream.generate(this::alteration).limit(1 + random.nextInt(2)).toList();
        return new Step(
                "alter "
                        + changes.stream()
                                .map(one -> one.getClass().getSimpleName() + " " + one.user())
                                .toList(),
                admin ->
                        sorted(
                                admin
                                        .alterUserScramCredentials(changes)
                                        .values()
                                        .entrySet()
                                        .stream()
                                        .map(one -> one.getKey() + ": " + outcome(one.getValue()))
                                        .toList()),
                changes);
    }

    // The manual's difference "replaced credentials": Kafka needs a further request for it.
    private void endReplacedPassword(UserScramCredentialAlteration made, Admin kafka)
            throws Exception {
        Set<ScramMechanism> held =
                mechanisms.computeIfAbsent(made.user(), _ -> EnumSet.noneOf(ScramMechanism.class));
        if (made instanceof UserScramCredentialDeletion deletion) {
            held.remove(deletion.mechanism());
        } else if (made instanceof UserScramCredentialUpsertion upsertion
                && !held.add(upsertion.credentialInfo().mechanism())) {
            for (ScramMechanism other : List.copyOf(held)) {
                if (other != upsertion.credentialInfo().mechanism()) {
                    held.remove(other);
                    var deletion = new UserScramCredentialDeletion(made.user(), other);
                    kafka.alterUserScramCredentials(List.of(deletion)).all().get();
                }
            }
        }
    }

    private UserScramCredentialAlteration alteration() {
        ScramMechanism mechanism =
                any(List.of(ScramMechanism.SCRAM_SHA_256, ScramMechanism.SCRAM_SHA_512));
        return random.nextInt(3) == 0
                ? new UserScramCredentialDeletion(any(USERS), mechanism)
                : new UserScramCredentialUpsertion(
                        any(USERS),
                        new ScramCredentialInfo(mechanism, any(List.of(4095, 4096, 8192, 16_385))),
                        "pencil");
    }

    private Step list() {
        AclBindingFilter filter = filter();
        String user = any(List.of("ann", "bob"));
        return new Step(
                "describe %s and %s".formatted(filter, user),
                admin ->
                        outcome(
                                        admin.describeAcls(filter)
                                                .values()
                                                .thenApply(AccessOracleTest::sorted))
                                + outcome(
                                        admin.describeUserScramCredentials(List.of(user))
                                                .description(user)
                                                .thenApply(one -> sorted(one.credentialInfos()))));
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static String sorted(Collection<?> items) {
        return items.stream().map(String::valueOf).sorted().toList().toString();
    }

    private static String outcome(KafkaFuture<?> future) {
        try {
            return String.valueOf(future.get());
        } catch (ExecutionException failure) {
            return Objects.requireNonNull(failure.getCause()).getClass().getSimpleName();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new AssertionError(interrupted);
        }
    }
}
