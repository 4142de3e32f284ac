package proglog.topics.catalogue;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import proglog.Bytes;
import proglog.topics.v1.CatalogueState;
import proglog.topics.v1.Change;
import proglog.topics.v1.NodeEntry;
import proglog.topics.v1.NodeReport;
import proglog.topics.v1.Registry;
import proglog.topics.v1.RegistryChange;
import proglog.topics.v1.RuleEntry;
import proglog.topics.v1.UserEntry;

final class RegistryChangesTest {

    private static final Registry FIRST =
            Registry.newBuilder()
                    .putNodes(
                            "a", NodeEntry.newBuilder().setBrokerId(0).setIsDraining(true).build())
                    .putUsers("app", UserEntry.getDefaultInstance())
                    .addRules(rule("app"))
                    .addRules(rule("billing"))
                    .setSecret("secret")
                    .build();

    private final Catalogue catalogue = new Catalogue(() -> {});

    private static RuleEntry rule(String principal) {
        return RuleEntry.newBuilder()
                .setPrincipal(principal)
                .setName("orders")
                .setOperation(RuleEntry.Operation.OPERATION_WRITE)
                .build();
    }

    private static Bytes command(Registry before, Registry after) {
        return Catalogue.command(
                Change.newBuilder().setRegistry(RegistryChanges.between(before, after)).build());
    }

    private Registry apply(long index, Registry before, Registry after) {
        catalogue.apply(index, CommandKind.content(command(before, after)));
        return catalogue.state().getRegistry();
    }

    @Test
    void aChangeHoldsOnlyTheDifference() {
        Registry before = apply(5, Registry.getDefaultInstance(), FIRST);
        Registry wanted =
                before.toBuilder()
                        .putNodes("a", NodeEntry.newBuilder().setBrokerId(0).build())
                        .removeUsers("app")
                        .removeRules(0)
                        .addRules(rule("audit"))
                        .build();

        assertThat(RegistryChanges.between(before, wanted).getPut().getRulesList())
                .containsExactly(rule("audit"));
        assertThat(apply(6, before, wanted)).isEqualTo(wanted.toBuilder().setRevision(6).build());
        assertThat(RegistryChanges.isEmpty(RegistryChanges.between(wanted, wanted))).isTrue();
    }

    @Test
    void aChangeOfAnEarlierRevisionHasNoEffect() {
        Registry stored = apply(5, Registry.getDefaultInstance(), FIRST);
        Registry other = Registry.newBuilder().addRules(rule("late")).build();

        assertThat(apply(6, Registry.getDefaultInstance(), other)).isEqualTo(stored);
    }

    @Test
    void theRegistryHasACommandAndASectionThatStopAnOlderNode() throws IOException {
        var _ = apply(5, Registry.getDefaultInstance(), FIRST);
        Catalogue restored = new Catalogue(() -> {});
        restored.restore(catalogue.snapshot());

        assertThat(command(Registry.getDefaultInstance(), FIRST).byteAt(0)).isEqualTo((byte) 8);
        assertThat(catalogue.snapshot().get((byte) 8)).isNotEmpty();
        assertThat(restored.state()).isEqualTo(catalogue.state());
        assertThat(restored.state().getFormat()).isEqualTo(4);
        assertThat(restored.isInUse()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"7, 12", "8, 14"})
    void aFormatHasACommandAndASectionThatStopAnOlderNode(int format, byte kind) {
        var _ = apply(5, Registry.getDefaultInstance(), FIRST);
        assertThat(catalogue.snapshot().get(kind)).isEmpty();
        Bytes command =
                Catalogue.command(
                        Change.newBuilder()
                                .setRegistry(RegistryChange.newBuilder().setRevision(5))
                                .setFormat(format)
                                .build());

        catalogue.apply(6, CommandKind.content(command));

        assertThat(command.byteAt(0)).isEqualTo(kind);
        assertThat(catalogue.snapshot().get(kind)).isNotEmpty();
    }

    @Test
    void aNodeThatCannotApplyLearnsTheRegistryFromAnother() {
        CatalogueState later =
                CatalogueState.newBuilder().setRegistry(FIRST.toBuilder().setRevision(9)).build();
        NodeReport report = NodeReport.newBuilder().setRegistryRevision(9).build();

        assertThat(catalogue.isBehind(report)).isTrue();
        catalogue.learn(later);
        assertThat(catalogue.isBehind(report)).isFalse();
        assertThat(catalogue.state()).isEqualTo(later);
    }
}
