package proglog.checks;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.simpleName;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static java.util.Map.entry;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaPackage;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.CompositeArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import java.io.ByteArrayOutputStream;
import java.nio.channels.FileChannel;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import proglog.Bytes;

/// The rules that keep the layers apart, for the tree of packages below `root`.
///
/// `root` is a parameter so that each rule can be seen to fail, on a tree that breaks them all.
record Layers(String root) {

    private static final String GRPC_ENDS =
            "proglog\\.(grpc\\.(LogServer|CallThreads|ConnectionLimiter|TrafficCounter)|consensus\\.(PeerConnection|PeerPort|LinkClient)"
                + "|loadbalance\\.BalancedChannel)(\\$.*)?";

    private static final String JDK_WITH_EFFECTS =
            "java\\.lang\\.(Thread|System|Runtime|Process\\w*|IO)(\\$.*)?"
                    + "|java\\.util\\.(Timer|Date|\\w*Calendar)";

    /// Every rule, by the sentence it stands for.
    Map<String, ArchRule> rules() {
        return Map.ofEntries(
                entry("the contract stands on the JDK alone", theContractStandsOnTheJdkAlone()),
                entry("chapters have no cycles", chaptersHaveNoCycles()),
                entry("Raft has no thread, socket, clock or file", raftOnlyComputes()),
                entry("an example is used by no other package", examplesAreLeaves()),
                entry("a chapter knows only those before it", new ChapterOrder(root).rule()),
                entry("a module's packages keep their order", packagesKeepTheirOrder()),
                entry("other modules use only what a module offers", modulesHideTheirParts()),
                entry("only a chapter's Main wires storage to HTTP", onlyMainWiresStorageToHttp()),
                entry("only a chapter's Main chooses storage", onlyMainChoosesStorage()),
                entry("Netty stays at the ends of the wire and in TLS", nettyStaysInTheServers()),
                entry(
                        "gRPC stays in its chapters",
                        staysIn(
                                "io.grpc..",
                                "grpc",
                                "v1",
                                "security",
                                "observability",
                                "discovery",
                                "consensus",
                                "loadbalance",
                                "cluster",
                                "logs",
                                "topics",
                                "kafka",
                                "test",
                                "agent",
                                "cli",
                                "console",
                                "bench")),
                entry(
                        "protobuf stays behind gRPC",
                        staysIn(
                                "com.google.protobuf..",
                                "grpc",
                                "v1",
                                "consensus.jraft",
                                "cluster",
                                "logs",
                                "loadbalance",
                                "topics",
                                "kafka",
                                "agent",
                                "console.v1",
                                "bench")),
                entry(
                        "messages stay behind gRPC",
                        staysIn(
                                root + ".v1..",
                                "grpc",
                                "v1",
                                "loadbalance",
                                "logs",
                                "topics",
                                "cli",
                                "bench")),
                entry(
                        "messages of the cluster stay in chapter 9 and the topics",
                        staysIn(root + ".cluster..", "cluster", "loadbalance", "logs", "topics")),
                entry("BouncyCastle makes certificates", staysIn("org.bouncycastle..", "security")),
                entry("jCasbin decides access", staysIn("org.casbin..", "security")),
                entry(
                        "OpenTelemetry observes",
                        staysIn(
                                "io.opentelemetry..",
                                "observability",
                                "consensus",
                                "topics",
                                "kafka",
                                "test",
                                "agent")),
                entry(
                        "Prometheus observes",
                        staysIn(
                                "io.prometheus..",
                                "observability",
                                "consensus",
                                "agent",
                                "console")),
                entry("Jackson stays at the edges", jacksonStaysAtTheEdges()),
                entry(
                        "Atomix finds members, and is one engine of three",
                        staysIn("io.atomix..", "discovery", "consensus.atomix")),
                entry("Atomix stays behind the protocol", onlyTheProtocolKnowsAtomix()),
                entry("no interrupt closes a log's files", noInterruptClosesALogsFiles()),
                entry("every package is null-marked", everyPackageIsNullMarked()),
                entry("names say what a class is", namesSayWhatAClassIs()));
    }

    ArchRule rule(String sentence) {
        return Objects.requireNonNull(rules().get(sentence));
    }

    /// Each package may use only those after it.
    List<PackageOrder> orders() {
        return List.of(
                PackageOrder.of(
                        root + ".topics",
                        "access replicas decisions placement cluster partition transactions groups"
                                + " catalogue v1"),
                PackageOrder.of(
                        root + ".kafka",
                        "faults admin transactions groups produce fetch network protocol"),
                PackageOrder.of(root + ".consensus.jraft", "rpc snapshots log internals threads"),
                PackageOrder.of(root + ".cli", "local remote dev node terminal"));
    }

    private ArchRule packagesKeepTheirOrder() {
        return CompositeArchRule.of(orders().stream().map(PackageOrder::rule).toList());
    }

    // No package of a module uses its top package, so what is public there is meant for other
    // modules. Below it, most types are public only for a neighbouring package.
    private ArchRule modulesHideTheirParts() {
        return CompositeArchRule.of(
                List.of(
                        offers(
                                "topics",
                                "v1.*",
                                "access.(ClusterAcl|Need|Permissions|StoredAccess)",
                                "catalogue.(BrokerSettings|History|Holder|Holdings|PartitionNames|RejectionReason|TopicSetting)",
                                "cluster.(BrokerAddresses|GroupLag|PartitionFigures)",
                                "groups.(GroupStore|OffsetsRetention)",
                                "partition.(ActiveProducer|FirstBatches|KafkaBatch|MarkerRecord|Partition|ProducerRejection|Stamp)",
                                "transactions.(Committed|PartitionTransactions)"),
                        offers(
                                "kafka",
                                "faults.(DrawPlan|FaultConfig|Faults|LiveFault|Strike)",
                                "network.(KafkaListener|KafkaTls|ListenerAddress|UsersFile)"),
                        offers(
                                "consensus.jraft",
                                "snapshots.SnapshotCheck",
                                "threads.Quiescence")));
    }

    private ArchRule offers(String module, String... types) {
        String top = root + "." + module;
        String offered = "%s\\.(%s)(\\$.*)?".formatted(top, String.join("|", types));
        return noClasses()
                .that()
                .resideOutsideOfPackage(below(module))
                .should()
                .dependOnClassesThat(
                        resideInAPackage(top + ".*..").and(not(nameMatching(offered))));
    }

    // So do the small packages that all chapters share, and they may use the contract.
    private ArchRule theContractStandsOnTheJdkAlone() {
        return CompositeArchRule.of(
                Stream.of(root, below("background"), below("limits"), below("text"))
                        .map(this::standsOnTheJdkAndTheContract)
                        .toList());
    }

    private ArchRule standsOnTheJdkAndTheContract(String place) {
        return classes()
                .that()
                .resideInAPackage(place)
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage(place, root, "java..", "org.jspecify..")
                .allowEmptyShould(true);
    }

    // A package counts with those below it. PackageCycles looks at each by itself.
    private ArchRule chaptersHaveNoCycles() {
        return slices().matching(root + ".(*)..").should().beFreeOfCycles();
    }

    // It names what is allowed, because the ways to a thread or a clock are too many to list.
    private ArchRule raftOnlyComputes() {
        return classes()
                .that()
                .resideInAPackage(root + ".raft")
                .should()
                .onlyDependOnClassesThat(
                        resideInAnyPackage(
                                        root + ".raft",
                                        "java.lang",
                                        "java.util",
                                        "java.util.function",
                                        "java.util.random",
                                        "java.util.stream",
                                        "org.jspecify..")
                                .and(not(nameMatching(JDK_WITH_EFFECTS)))
                                .or(belongToAnyOf(Bytes.class, ByteArrayOutputStream.class)))
                .as("Raft uses only collections and values")
                .because(
                        "its caller owns threads, sockets, clocks and files, and a test simulates"
                                + " them");
    }

    private ArchRule onlyMainWiresStorageToHttp() {
        return noClasses()
                .that(resideInAPackage(root + ".storage..").and(not(simpleName("Main"))))
                .should()
                .dependOnClassesThat()
                .resideInAPackage(root + ".http..");
    }

    // Not even to another example.
    private ArchRule examplesAreLeaves() {
        return CompositeArchRule.of(
                        noClasses()
                                .that(not(resideInAPackage(below("examples"))))
                                .should()
                                .dependOnClassesThat()
                                .resideInAPackage(below("examples")))
                .and(slices().matching(root + ".examples.(*)..").should().notDependOnEachOther());
    }

    // Any class may observe storage, and sync a file; ObservedServer is what chapter
    // 6's Main wires, in a class of its own because a test starts it, too.
    private ArchRule onlyMainChoosesStorage() {
        return noClasses()
                .that(
                        resideInAnyPackage(
                                        below("grpc"),
                                        below("security"),
                                        below("observability"),
                                        below("discovery"))
                                .and(not(simpleName("Main")))
                                .and(not(nameMatching(".*\\.ObservedServer(\\$.*)?"))))
                .should()
                .dependOnClassesThat(
                        resideInAPackage(below("storage"))
                                .and(not(simpleName("AtomicFile")))
                                .and(not(simpleName("DurableFiles")))
                                .and(not(simpleName("PortableFiles")))
                                .and(not(simpleName("StorageListener")))
                                .and(not(simpleName("SegmentInfo"))));
    }

    private ArchRule nettyStaysInTheServers() {
        return noClasses()
                .that(
                        not(resideInAnyPackage(
                                        below("http"),
                                        below("security"),
                                        below("discovery"),
                                        below("kafka"),
                                        below("bench")))
                                .and(not(nameMatching(GRPC_ENDS))))
                .should()
                .dependOnClassesThat()
                .resideInAPackage("io.netty..");
    }

    private ArchRule onlyTheProtocolKnowsAtomix() {
        return noClasses()
                .that(
                        resideInAPackage(below("discovery"))
                                .and(not(nameMatching(".*\\.(Swim|SwimMessages)(\\$.*)?"))))
                .should()
                .dependOnClassesThat()
                .resideInAPackage("io.atomix..");
    }

    private ArchRule staysIn(String library, String... places) {
        String[] packages = List.of(places).stream().map(this::below).toArray(String[]::new);
        return noClasses()
                .that(not(resideInAnyPackage(packages)))
                .should()
                .dependOnClassesThat()
                .resideInAPackage(library);
    }

    // The package of Kafka's protocol has one route of HTTP.
    private ArchRule jacksonStaysAtTheEdges() {
        String[] edges =
                Stream.of(
                                "http",
                                "storage",
                                "grpc",
                                "observability",
                                "console",
                                "cli",
                                "examples",
                                "bench")
                        .map(this::below)
                        .toArray(String[]::new);
        return noClasses()
                .that(not(resideInAnyPackage(edges)).and(not(simpleName("FaultRoute"))))
                .should()
                .dependOnClassesThat()
                .resideInAPackage("tools.jackson..");
    }

    // docs/decisions/0003: a channel that an interrupt closes may lock, map and sync names, no
    // more.
    private ArchRule noInterruptClosesALogsFiles() {
        return noClasses()
                .that(
                        resideInAPackage(root + ".storage..")
                                .and(not(simpleName("AtomicFile")))
                                .and(not(simpleName("DurableFiles")))
                                .and(not(simpleName("MappedFile")))
                                .and(not(simpleName("LostWrites"))) // begins again after one
                                .and(not(simpleName("DirectoryLock"))))
                .should()
                .dependOnClassesThat()
                .areAssignableTo(FileChannel.class);
    }

    private String below(String place) {
        return root + "." + place + "..";
    }

    private ArchRule everyPackageIsNullMarked() {
        return classes()
                .that()
                .resideOutsideOfPackages(
                        "..jmh_generated..",
                        "proglog.v1",
                        "proglog.cluster.v1",
                        "proglog.logs.v1",
                        "proglog.topics.v1",
                        "proglog.agent.v1",
                        "proglog.console.v1")
                .should(new BeInANullMarkedPackage());
    }

    private ArchRule namesSayWhatAClassIs() {
        return noClasses()
                .should()
                .haveSimpleNameEndingWith("Util")
                .orShould()
                .haveSimpleNameEndingWith("Utils")
                .orShould()
                .haveSimpleNameEndingWith("Helper")
                .orShould()
                .haveSimpleNameEndingWith("Manager")
                .orShould()
                .haveSimpleNameEndingWith("Impl")
                .orShould()
                .haveSimpleNameStartingWith("Abstract")
                .orShould()
                .resideInAPackage("..impl..");
    }

    private static final class BeInANullMarkedPackage extends ArchCondition<JavaClass> {

        BeInANullMarkedPackage() {
            super("be in a @NullMarked package");
        }

        @Override
        public void check(JavaClass type, ConditionEvents events) {
            JavaPackage itsPackage = type.getPackage();
            if (!itsPackage.isAnnotatedWith(NullMarked.class)) {
                events.add(
                        SimpleConditionEvent.violated(
                                type, "%s is not @NullMarked".formatted(itsPackage.getName())));
            }
        }
    }
}
