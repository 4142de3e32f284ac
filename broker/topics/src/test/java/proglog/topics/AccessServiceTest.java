package proglog.topics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static proglog.topics.v1.ChangeUserRequest.Step.STEP_ADD;
import static proglog.topics.v1.ChangeUserRequest.Step.STEP_DELETE;
import static proglog.topics.v1.ChangeUserRequest.Step.STEP_REPLACE;
import static proglog.topics.v1.ChangeUserRequest.Step.STEP_RETIRE;
import static proglog.topics.v1.ChangeUserRequest.Step.STEP_ROTATE;

import com.google.protobuf.ByteString;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import proglog.security.Subject;
import proglog.security.TestCalls;
import proglog.topics.access.Passwords;
import proglog.topics.access.RuleLines;
import proglog.topics.access.StoredAccess;
import proglog.topics.access.TestRules;
import proglog.topics.catalogue.Catalogue;
import proglog.topics.catalogue.ClusterFormat;
import proglog.topics.catalogue.TestCatalogue;
import proglog.topics.cluster.CatalogueEditor;
import proglog.topics.cluster.NodeStatuses;
import proglog.topics.cluster.RegistryEditor;
import proglog.topics.v1.AccessChanged;
import proglog.topics.v1.ChangeRulesRequest;
import proglog.topics.v1.ChangeUserRequest;
import proglog.topics.v1.CheckAccessRequest;
import proglog.topics.v1.CheckAccessResponse;
import proglog.topics.v1.ImportRulesRequest;
import proglog.topics.v1.ListAccessRequest;
import proglog.topics.v1.ListAccessResponse;
import proglog.topics.v1.NodeReport;
import proglog.topics.v1.Registry;
import proglog.topics.v1.RuleEntry;
import proglog.topics.v1.RuleLine;
import proglog.topics.v1.UserEntry;

/// The calls of `proglog user` and `proglog acl`, down to the catalogue of a single node.
final class AccessServiceTest {

    private final Catalogue catalogue = new Catalogue(() -> {});
    private final AtomicLong index = new AtomicLong();
    private final InstantRaft raft =
            new InstantRaft(
                    command -> TestCatalogue.apply(catalogue, index.incrementAndGet(), command));
    private final NodeReport.Builder report =
            NodeReport.newBuilder()
                    .setFormat(ClusterFormat.OWN)
                    .setRegistryRevision(Long.MAX_VALUE);

    @SuppressWarnings("NullAway") // a single node needs no network
    private final NodeStatuses reports =
            new NodeStatuses(
                    "a", raft.consensus(), null, Duration.ofMinutes(1), _ -> report.build());

    @SuppressWarnings("NullAway") // as above
    private final RegistryEditor editor =
            new RegistryEditor(
                    new CatalogueEditor(catalogue, raft.consensus(), null, reports), reports);

    private boolean isLoaded = true;
    private String caller = "root";
    private final StoredAccess stored = new StoredAccess(catalogue, () -> isLoaded, () -> editor);
    private final AccessService service =
            new AccessService(stored, stored.beside(TestRules.FILE), "a");

    private <Q, A> A call(BiConsumer<Q, StreamObserver<A>> method, Q request) {
        List<A> responses = new ArrayList<>();
        StreamObserver<A> observer =
                new StreamObserver<>() {
                    @Override
                    public void onNext(A response) {
                        responses.add(response);
                    }

                    @Override
                    public void onError(Throwable failure) {
                        throw new AssertionError(failure);
                    }

                    @Override
                    public void onCompleted() {}
                };
        TestCalls.by(caller, () -> method.accept(request, observer));
        return responses.getFirst();
    }

    private AccessChanged add(String... lines) {
        return call(
                service::changeRules,
                ChangeRulesRequest.newBuilder()
                        .addAllRules(Stream.of(lines).map(TestRules::line).toList())
                        .build());
    }

    private AccessChanged remove(String line) {
        return remove(TestRules.line(line));
    }

    private AccessChanged remove(RuleLine line) {
        return call(
                service::changeRules,
                ChangeRulesRequest.newBuilder().setRemoves(true).addRules(line).build());
    }

    private AccessChanged removeAll(String principal) {
        return remove(RuleLine.newBuilder().setPrincipal(principal).build());
    }

    private AccessChanged importRule(RuleEntry.Builder rule) {
        return call(service::importRules, ImportRulesRequest.newBuilder().addRules(rule).build());
    }

    private AccessChanged change(String user, ChangeUserRequest.Step step, String password) {
        return call(
                service::changeUser,
                ChangeUserRequest.newBuilder()
                        .setName(user)
                        .setStep(step)
                        .setPassword(password)
                        .build());
    }

    private ListAccessResponse list() {
        return call(service::listAccess, ListAccessRequest.getDefaultInstance());
    }

    private CheckAccessResponse check(String line) {
        return call(
                service::checkAccess,
                CheckAccessRequest.newBuilder().setRequest(TestRules.line(line)).build());
    }

    private List<String> rules() {
        return list().getRulesList().stream().map(RuleLines::text).toList();
    }

    private static List<String> warnings(AccessChanged changed) {
        return changed.getWarningsList();
    }

    private UserEntry ann() {
        return stored.current().getUsersOrThrow("ann");
    }

    @Test
    void aRuleAllowsFromItsAdditionUntilItsRemoval() {
        assertThat(add("ann logs/a consume", "bob logs/a manage").getHasChanged()).isTrue();
        assertThat(add("ann logs/a consume").getHasChanged()).isFalse();
        assertThat(check("ann logs/a consume").getIsAllowed()).isTrue();

        assertThat(remove("User:ann logs/a read").getRemovedList())
                .containsExactly(TestRules.line("ann logs/a consume"));
        assertThat(check("ann logs/a consume").getIsAllowed()).isFalse();
        assertThat(rules()).containsExactly("bob logs/a manage");
        assertThat(stored.hasHashes()).isFalse();
    }

    @Test
    void storesNoRuleOfARequestThatWouldMakeAnAdministratorByAccident() {
        assertThatThrownBy(() -> add("ann logs/a consume", "ann * all"))
                .hasMessageContaining("* is the cluster");
        assertThat(rules()).isEmpty();
        assertThat(warnings(add("ann logs/cluster:access all")))
                .singleElement()
                .asString()
                .contains("may now change all users");
    }

    @Test
    void aNetworkIsCheckedByAddressAndRemovedInAnySpelling() {
        add("ann logs/a deny consume from 10.0.0.0/24");
        assertThat(warnings(add("ann logs/a consume from 10.0.0.7/8"))).isEmpty();

        assertThat(check("ann logs/a consume from 10.0.1.1").getIsAllowed()).isTrue();
        assertThat(check("ann logs/a consume from 10.0.0.1").getReasonsList())
                .containsExactly("by the stored rule 'ann logs/a deny consume from 10.0.0.0/24'");
        assertThatThrownBy(() -> check("ann logs/a consume from 10.0.0.0/8"))
                .hasMessageContaining("one address");
        assertThat(remove("ann logs/a consume from 10.9.9.9/8").getRemovedList())
                .containsExactly(TestRules.line("ann logs/a consume from 10.0.0.0/8"));
    }

    @Test
    void warnsOfAChangeThatAnotherRuleOverridesInPart() {
        assertThat(
                        warnings(
                                add(
                                        "ann logs/* consume",
                                        "ann logs/b consume",
                                        "ann logs/a deny consume")))
                .isEmpty();

        assertThat(warnings(add("ann logs/a all")))
                .singleElement()
                .asString()
                .startsWith("despite 'ann logs/a all', such a request is denied by");
        assertThat(warnings(remove("ann logs/b consume")))
                .singleElement()
                .asString()
                .startsWith("without 'ann logs/b consume', such a request is allowed by");
    }

    @Test
    void saysWhyARuleCannotBeRemoved() {
        add("ann logs/a deny consume", "bob logs/a consume");

        assertThatThrownBy(() -> remove("ann logs/a consume"))
                .hasMessageContaining("it has 'ann logs/a deny consume';");
        assertThatThrownBy(() -> remove("ann logs/b consume"))
                .hasMessageEndingWith("see proglog acl list");
        assertThatThrownBy(() -> remove("root logs/* consume"))
                .hasMessageContaining("comes from the policy file of a");
        assertThatThrownBy(() -> removeAll("ann")).hasMessageContaining("that allows ann anything");
    }

    @Test
    void removingAllRulesOfAPrincipalKeepsItsDenialsAndNamesWhatStillAllows() {
        add("ann logs/a produce", "ann logs/b deny consume", "User:* logs/c consume");

        assertThat(warnings(removeAll("ann")))
                .containsExactly("the stored rule 'User:* logs/c consume' stays");
        assertThat(rules()).containsExactly("ann logs/b deny consume", "User:* logs/c consume");
    }

    @Test
    void aBindingOfKafkasToolsThatCannotBeTypedIsRemovedAsItIsListed() {
        RuleEntry.Builder rule =
                TestRules.parse("ann logs/a read").getFirst().toBuilder().setPrincipal("Group:ops");
        stored.add(List.of(rule.build(), rule.setName("b").build()), new Subject("root"));

        assertThat(remove(list().getRules(0)).getRemovedCount()).isOne();
        assertThat(removeAll("Group:ops").getRemovedCount()).isOne();
    }

    @Test
    void importsNoInvalidRuleAndNoneBeyondTheLimit() {
        RuleEntry rule = TestRules.parse("ann groups/a read").getFirst();

        for (RuleEntry.Builder invalid :
                List.of(
                        rule.toBuilder().clearResource(),
                        rule.toBuilder().clearOperation(),
                        rule.toBuilder().clearName(),
                        rule.toBuilder().setPrincipal("ann"),
                        rule.toBuilder().setHost("10.0.0.0/33"),
                        rule.toBuilder().setResource(RuleEntry.Resource.RESOURCE_CLUSTER))) {
            assertThatThrownBy(() -> importRule(invalid))
                    .isInstanceOf(IllegalArgumentException.class);
        }
        assertThatThrownBy(() ->
                        importRule(rule.toBuilder().setName("g".repeat(StoredAccess.MAX_BYTES))))
                .hasMessageContaining("would exceed");
    }

    @Test
    void anInspectorReadsTheRulesAndChangesNone() {
        add("ann * inspect");

        caller = "ann";
        assertThat(list().getAllowedByFileList())
                .containsExactly(TestRules.line("root logs/* consume"));
        assertThatThrownBy(() -> add("ann logs/a consume"))
                .hasMessageStartingWith("PERMISSION_DENIED");
        assertThatThrownBy(() -> change("eve", STEP_DELETE, ""))
                .hasMessageStartingWith("PERMISSION_DENIED");
        caller = "bob";
        assertThatThrownBy(this::list).hasMessageStartingWith("PERMISSION_DENIED");
    }

    @Test
    void saysWhenItsRulesMayBeOutOfDate() {
        isLoaded = false;
        assertThatThrownBy(() -> check("ann logs/a consume"))
                .hasMessageContaining("has not loaded");
        isLoaded = true;
        assertThat(list().getIsStale()).isFalse();
        raft.isAvailable = false;
        assertThat(list().getIsStale()).isTrue();
    }

    @Test
    void aRotationKeepsTheOldPasswordUntilItIsRetired() {
        change("ann", STEP_ADD, "old");
        UserEntry before = ann();

        change("ann", STEP_ROTATE, "new");
        assertThat(ann().getPreviousList()).isEqualTo(before.getCredentialsList());
        assertThat(ann().getPreviousId()).isEqualTo(before.getPasswordId());
        assertThat(list().getUsers(0).getHasOldPassword()).isTrue();
        assertThatThrownBy(() -> change("ann", STEP_ROTATE, "third"))
                .hasMessageContaining("two passwords");

        change("ann", STEP_RETIRE, "");
        assertThat(ann().getPreviousList()).isEmpty();
        assertThat(Passwords.matches(ann().getCredentialsList(), "new")).isTrue();
    }

    @Test
    void aDeletedUserLeavesItsHashesInTheLog() {
        change("ann", STEP_ADD, "p".repeat(512));
        assertThatThrownBy(() -> change("ann", STEP_ADD, "pen")).hasMessageContaining("exists");
        assertThatThrownBy(() -> change("ann", STEP_REPLACE, ""))
                .hasMessageContaining("1 to 512 bytes");

        change("ann", STEP_DELETE, "");

        assertThatThrownBy(() -> change("ann", STEP_REPLACE, "pen"))
                .hasMessageContaining("no user 'ann'");
        assertThat(stored.hasHashes()).isTrue();
    }

    @Test
    void rejectsBadNamesAndPasswords() {
        for (String name : List.of("peer", "a b", "")) {
            assertThatThrownBy(() -> change(name, STEP_DELETE, ""))
                    .hasMessageContaining("cannot be a user's name");
        }
        for (String password : List.of("", "pen\r", "p".repeat(513))) {
            assertThatThrownBy(() -> change("ann", STEP_ADD, password))
                    .hasMessageContaining("1 to 512 bytes");
        }
    }

    @Test
    void aUserOfTheFileCanBeHiddenButNotDeleted() {
        UserEntry.Builder user = UserEntry.newBuilder();
        for (String mechanism : List.of("SCRAM-SHA-256", "SCRAM-SHA-512")) {
            user.addCredentialsBuilder()
                    .setMechanism(mechanism)
                    .setSalt(ByteString.copyFromUtf8("salt"))
                    .setIterations(1);
        }
        stored.useUsersFile(
                Registry.newBuilder().setSecret("of the file").putUsers("ann", user.build())
                        ::build);
        assertThat(list().getUsers(0).getMayHaveSeveralPasswords()).isTrue();
        assertThatThrownBy(() -> change("ann", STEP_DELETE, ""))
                .hasMessageContaining("the users file of this node");
        assertThat(change("ann", STEP_RETIRE, "").getHasChanged()).isFalse();

        assertThat(warnings(change("ann", STEP_REPLACE, "pen")))
                .singleElement()
                .asString()
                .contains("now stores ann");
        assertThat(stored.current().getSecret()).isEqualTo("of the file");
        report.addUsersOfFile("ann");
        assertThatThrownBy(() -> change("ann", STEP_DELETE, ""))
                .hasMessageContaining("the users file of a has");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "intern * deny all | * is the cluster",
                "intern cluster deny all | * is the cluster",
                "intern * deny consume | a denial there covers no topic",
                "User:* * deny delete | a denial there covers no topic",
                "int* logs/pay deny consume | is no pattern",
                "CN=int* logs/pay deny consume | is no pattern",
                "anonymous logs/pay deny consume | in capitals",
                "intern logs/pay:1 deny consume | covers all its partitions",
                "intern logs/pay,salaries deny consume | can never match",
                "intern logs/.. consume | can never match",
                "intern transactions/a alter-configs | no request needs alter-configs"
            })
    void storesNothingWithARuleThatMissesItsAim(String line, String reason) {
        assertThatThrownBy(() -> add("intern logs/* consume", line))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(reason);
        assertThat(rules()).isEmpty();
    }

    @Test
    void eachRejectedSpellingHasOneThatSaysWhatIsMeant() {
        add("User:* * consume", "User:* logs/* consume");

        add("ann cluster deny consume", "bob * deny consume", "bob logs/* deny consume");
        add("CN=*.example.com logs/a deny consume", "CN=anonymous logs/a deny consume");
        add("ann * deny inspect");

        assertThat(
                        List.of(
                                "ann * consume",
                                "bob cluster consume",
                                "bob logs/a consume",
                                "CN=*.example.com logs/a consume",
                                "anonymous logs/a consume"))
                .noneMatch(request -> check(request).getIsAllowed());
        assertThat(check("ann logs/a consume").getIsAllowed()).isTrue();
        assertThat(remove("ann cluster deny consume").getRemovedCount()).isOne();
    }

    @Test
    void storesNoRuleThatOthersOverrideWholly() {
        add("ann logs/a deny consume", "bob * create");

        assertThatThrownBy(() -> add("ann logs/a consume"))
                .hasMessageContaining(
                        "would be denied by the stored rule 'ann logs/a deny consume'");
        assertThatThrownBy(() -> add("ann logs/secrets consume"))
                .hasMessageContaining("would be denied by the policy file");
        assertThatThrownBy(() -> add("bob logs/a deny create"))
                .hasMessageContaining("would be allowed by the stored rule 'bob * create'");
        assertThat(rules()).hasSize(2);
        assertThat(add("bob logs/a deny all").getHasChanged()).isTrue();
    }

    @Test
    void importsNoBindingThatMatchesNothing() {
        RuleEntry denial = TestRules.parse("ann groups/a deny read").getFirst();

        assertThat(
                        List.of(
                                denial.toBuilder().setPrincipal("Group:ops"),
                                denial.toBuilder().setPrincipal("User:ann\r"),
                                denial.toBuilder().setHost("a.example"),
                                denial.toBuilder().setName("a*"),
                                denial.toBuilder()
                                        .setOperation(RuleEntry.Operation.OPERATION_WRITE)))
                .allSatisfy(rule ->
                        assertThatThrownBy(() -> importRule(rule))
                                .hasMessageStartingWith("nothing was added: "));
        assertThat(rules()).isEmpty();
        assertThat(importRule(denial.toBuilder()).getHasChanged()).isTrue();
    }

    @Test
    void takesNoPasswordThatNoListenerWouldAskFor() {
        change("ann", STEP_ADD, "pen");
        stored.useLogIn(false);

        assertThatThrownBy(() -> change("bob", STEP_ADD, "pen"))
                .hasMessageContaining("no listener of this cluster takes passwords");
        assertThatThrownBy(() -> change("ann", STEP_REPLACE, "ink"))
                .hasMessageContaining("no listener of this cluster takes passwords");
        change("ann", STEP_DELETE, "");
        assertThat(list().getUsersList()).isEmpty();
    }
}
