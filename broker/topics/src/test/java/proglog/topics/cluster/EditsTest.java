package proglog.topics.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import proglog.Deadline;
import proglog.LogUnavailableException;
import proglog.OutcomeUnknownException;
import proglog.topics.placement.DiskRoom;
import proglog.topics.placement.Draft;
import proglog.topics.v1.CatalogueState;
import proglog.topics.v1.PartitionEntry;

/// Which items share a change, and what each of them learns.
final class EditsTest {

    private final List<String> proposals = new ArrayList<>(); // the names in each
    private final Edits<Draft> edits =
            new Edits<>(all -> Edits.commit(all, this::converge, Deadline.never()));
    private CatalogueState stored = CatalogueState.getDefaultInstance();
    private Predicate<String> takesEffect = _ -> true;

    private void converge(Consumer<Draft> fill) {
        while (true) {
            Draft draft = new Draft(stored, new DiskRoom(_ -> Optional.empty()));
            fill.accept(draft);
            if (draft.all().equals(stored)) {
                return;
            }
            proposals.add(
                    draft.all().getPartitionsMap().values().stream()
                            .filter(one -> !stored.getPartitionsMap().containsValue(one))
                            .map(PartitionEntry::getName)
                            .sorted()
                            .reduce("", String::concat));
            stored = takesEffect.test(proposals.getLast()) ? draft.all() : stored;
        }
    }

    private Supplier<String> put(String name, String value, Runnable afterwards) {
        return edits.add(
                name,
                draft -> {
                    draft.put(
                            PartitionEntry.newBuilder()
                                    .setName(name)
                                    .putSettings("value", value)
                                    .build());
                    afterwards.run();
                    return name;
                });
    }

    private List<Supplier<String>> putAll(String names, String value) {
        return Stream.of(names.split("")).map(name -> put(name, value, () -> {})).toList();
    }

    @Test
    void aFullEntryLeavesTheRestToTheNextOne() {
        assertThat(putAll("abcde", "x".repeat(Edits.ENTRY_BYTES / 2)))
                .map(Supplier::get)
                .containsExactly("a", "b", "c", "d", "e");
        assertThat(proposals).containsExactly("ab", "cd", "e");
    }

    @Test
    void itemsWithOneKeyTakeEffectInTheirOrder() {
        var _ = putAll("ab", "first");
        var _ = putAll("ac", "second").getFirst().get();

        assertThat(proposals).containsExactly("abc", "a");
        assertThat(stored.getPartitionsOrThrow("a").getSettingsMap()).containsValue("second");
    }

    @Test
    void aChangeThatKeepsLosingShrinks() {
        takesEffect = names -> names.length() <= 2;

        var _ = putAll("abcd", "").getFirst().get();

        assertThat(proposals).containsExactly("abcd", "abcd", "abcd", "ab", "cd");
    }

    @Test
    void aFailedChangeLeavesEarlierOutcomesAsTheyAre() {
        takesEffect =
                names -> {
                    if (names.equals("b")) {
                        throw new OutcomeUnknownException("not confirmed");
                    }
                    return true;
                };

        var outcomes = putAll("ab", "x".repeat(Edits.ENTRY_BYTES));

        assertThat(outcomes.getFirst().get()).isEqualTo("a");
        assertThatThrownBy(outcomes.getLast()::get).isInstanceOf(OutcomeUnknownException.class);
    }

    @Test
    void anItemThatIsUnavailableIsRetriedAfterTheOthers() {
        AtomicBoolean hasLeader = new AtomicBoolean();
        var late =
                put(
                        "a",
                        "",
                        () -> {
                            if (!hasLeader.getAndSet(true)) {
                                throw new LogUnavailableException("no leader");
                            }
                        });
        var _ = putAll("bc", "");

        assertThat(late.get()).isEqualTo("a");
        assertThat(proposals).containsExactly("bc", "a");
    }

    @Test
    void eachProposalNeedsTheMandateOfEachItem() {
        takesEffect = _ -> proposals.size() > 1;
        Runnable check =
                () -> {
                    if (!proposals.isEmpty()) {
                        throw new IllegalStateException("revoked");
                    }
                };
        var revoked = Mandate.under(check, () -> put("a", "", () -> {}));

        assertThat(put("b", "", () -> {}).get()).isEqualTo("b");
        assertThatThrownBy(revoked::get).hasMessage("revoked");
        assertThat(proposals).containsExactly("ab", "b");
    }
}
