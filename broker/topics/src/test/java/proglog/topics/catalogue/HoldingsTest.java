package proglog.topics.catalogue;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import proglog.topics.catalogue.Holdings.Claim;

final class HoldingsTest {

    private static final int LIMIT = 1600;

    private final Holdings holdings = new Holdings();
    private final List<Holder> entries = new ArrayList<>(); // the oldest first

    private Optional<String> obstacle(String principal, String name, Claim claim) {
        return holdings.obstacle(LIMIT, Holder.of(principal, name), 1, claim);
    }

    private int take(int most, String principal, IntFunction<String> names, Claim claim) {
        int taken = 0;
        while (taken < most && obstacle(principal, names.apply(taken), claim).isEmpty()) {
            entries.add(Holder.of(principal, names.apply(taken++)));
            holdings.add(entries.getLast(), 1);
        }
        return taken;
    }

    private int flood(String principal, String prefix, Claim claim) {
        return take(LIMIT, principal, number -> prefix + number, claim);
    }

    private static String unrelated(int number) {
        return Character.toString(0x4E00 + number);
    }

    private List<Holder> surplus(List<Holder> mayGo) {
        return holdings.surplus(LIMIT, mayGo, holder -> holder, _ -> 1);
    }

    @Test
    void aPrincipalLosesAFamilyFirstThenWhatIsNewAndStillLeavesRoom() {
        assertThat(flood("sink", "job-", Claim.NEW)).isEqualTo(1200);
        assertThat(holdings.usage(LIMIT)).isEqualTo(1);
        assertThat(obstacle("sink", "job-x1", Claim.NEW))
                .hasValue("names like 'job-#' of the principal 'sink' have used up their share");

        assertThat(flood("sink", "job-", Claim.RUNNING)).isEqualTo(100);
        assertThat(flood("sink", "other-", Claim.NEW)).isEqualTo(100);
        assertThat(obstacle("sink", "app", Claim.NEW))
                .hasValue("the principal 'sink' has used up its share");

        assertThat(flood("sink", "other-", Claim.RUNNING)).isEqualTo(100);
        assertThat(flood("billing", "job-", Claim.NEW)).isEqualTo(93);
        assertThat(obstacle("shipping", "job-1", Claim.NEW)).isEmpty();
    }

    @Test
    void aLargeFamilyIsNotRejectedForAPrincipalThatHoldsMore() {
        assertThat(take(600, "billing", number -> "app-" + number, Claim.NEW)).isEqualTo(600);
        assertThat(take(LIMIT, "sink", HoldingsTest::unrelated, Claim.NEW)).isEqualTo(875);

        assertThat(obstacle("billing", "app-600", Claim.NEW)).isEmpty();
    }

    @Test
    void evictionBeginsBeforeTheShareIsFull() {
        take(1125, "sink", number -> "job-" + number, Claim.NEW);
        assertThat(surplus(entries)).isEmpty();

        take(1, "sink", _ -> "job-0", Claim.NEW);

        assertThat(surplus(entries)).hasSize(1126 - 1050);
    }

    @Test
    void onlyThePrincipalThatHoldsTheMostIsEvictedEvenIfItHasNothingToEvict() {
        take(100, "billing", number -> "job-" + number, Claim.NEW);
        flood("sink", "job-", Claim.NEW);

        assertThat(surplus(entries)).map(Holder::principal).containsOnly("sink");
        assertThat(surplus(entries.subList(0, 100))).isEmpty();
    }

    @Test
    void aPrincipalKeepsItsSmallFamilies() {
        take(10, "all", number -> "billing-" + number, Claim.NEW);
        flood("all", "job-", Claim.NEW);
        flood("all", "other-", Claim.NEW);

        assertThat(surplus(entries)).map(Holder::family).containsOnly("job-#");
        assertThat(surplus(entries.subList(0, 10))).isEmpty();
    }

    @Test
    void aPrincipalWithUnrelatedNamesLosesItsOldestEntries() {
        assertThat(take(LIMIT, "sink", HoldingsTest::unrelated, Claim.NEW)).isEqualTo(1400);

        assertThat(surplus(entries)).isEqualTo(entries.subList(0, 175));
    }

    @Test
    void whatGoesIsFreeAgain() {
        flood("sink", "job-", Claim.NEW);

        entries.forEach(holder -> holdings.add(holder, -1));

        assertThat(holdings.byPrincipal()).isEmpty();
        assertThat(flood("sink", "job-", Claim.NEW)).isEqualTo(1200);
    }
}
