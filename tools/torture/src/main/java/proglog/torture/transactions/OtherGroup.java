package proglog.torture.transactions;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import proglog.Deadline;
import proglog.torture.progress.Patience;
import proglog.torture.progress.Wait;

/// A group of two [OtherMember]s, one of which keeps giving the inputs up and asking for them
/// again. Each change waits until the group has settled, because a further one would repair a
/// rebalance that has stalled. For one thread only.
///
/// @param faults those of its own proxy
record OtherGroup(
        OtherClient client, Brokers brokers, RequestFaults faults, Random random, Harness harness) {

    private static final int LONGEST_REST_MILLIS = 4_000;

    // Then the proxy leaves the group alone: librdkafka asks for its whole assignment after a lost
    // connection, so a further fault would repair a rebalance that has stalled.
    private static final Duration DISTURBED = Duration.ofSeconds(8);

    /// Runs the members until the `crew` stops.
    void run(Crew crew) throws InterruptedException {
        try (Proxy proxy = new Proxy(brokers.sockets(), Protocol.OLD, faults);
                OtherMember first = OtherMember.start(client, 1, brokers.behind(proxy), harness);
                OtherMember second = OtherMember.start(client, 2, brokers.behind(proxy), harness)) {
            List<OtherMember> members = List.of(first, second);
            while (!crew.isStopping()) {
                boolean hasSettled = awaitSettled(members);
                Thread.sleep(random.nextLong(LONGEST_REST_MILLIS));
                if (!hasSettled || !harness.isOver()) {
                    change(members);
                }
            }
            first.finish();
            second.finish();
        } catch (IOException failure) {
            throw new UncheckedIOException("the proxy cannot be closed", failure);
        }
    }

    private void change(List<OtherMember> members) {
        harness.count("changes of subscriptions in the group " + client.group());
        members.stream()
                .filter(member -> !member.share().isSubscribed())
                .findAny()
                .ifPresentOrElse(
                        away -> away.subscribe(true),
                        () -> members.get(random.nextInt(members.size())).subscribe(false));
    }

    // Time in which several nodes are sick does not count, and the run ends if they stay so.
    private boolean awaitSettled(List<OtherMember> members) throws InterruptedException {
        Shares watch = new Shares();
        Deadline disturbed = Deadline.after(DISTURBED);
        Wait last = harness.patience().begin();
        while (true) {
            List<Shares.Share> shares = members.stream().map(OtherMember::share).toList();
            boolean areRight = Shares.areRight(shares);
            faults.suspend(!areRight && disturbed.hasPassed());
            if (areRight) {
                return true;
            }
            Duration wrong =
                    watch.see(shares, harness.patience().time().now(), harness.workingPeriods());
            harness.raise(
                    "longest rebalance of the group %s while one node at most was sick, granted ms"
                            .formatted(client.group()),
                    wrong.toMillis());
            last = harness.isOver() ? last : harness.patience().begin();
            if (wrong.compareTo(Patience.RECOVERY) > 0 || last.hasPassed()) {
                harness.violated(
                        Promise.READERS.words(),
                        "after %s s: %s".formatted(wrong.toSeconds(), shares));
                return false;
            }
            Thread.sleep(Topics.POLL);
        }
    }
}
