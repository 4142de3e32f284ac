package proglog.consensus.rejoin;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.Deadline;
import proglog.consensus.rejoin.RejoinCall.RejoinStatus;
import proglog.discovery.Member;

/// Decides whether a node with an empty disk may bootstrap a cluster: only if every node that it is
/// to join reports that it has no cluster. A silent node may have one, however long it is silent.
/// Immutable, but for what it asks.
///
/// @param self the node
/// @param members the members known now
/// @param silentSeeds the configured addresses at which no member responds now
/// @param ask asks the node at a Raft address, which may not respond
/// @param expected how many nodes, with this one, must be there at least
/// @param patience how long a node that is its own only seed looks for members; three times as long
///   to wait for a member whose Raft port is silent
record BootstrapCheck(
        String self,
        Supplier<List<Member>> members,
        Supplier<List<String>> silentSeeds,
        Function<String, Optional<RejoinStatus>> ask,
        int expected,
        Duration patience) {

    private static final Logger logger = LoggerFactory.getLogger(BootstrapCheck.class);
    private static final Duration PERIOD = Duration.ofMillis(50);
    private static final int SILENCE_FACTOR = 3;

    /// Asks all members until the response is clear, and waits for the seeds until the node is
    /// stopped. Fails if a member does not respond.
    boolean mayBootstrap() throws IOException, InterruptedException {
        Deadline looking = Deadline.after(patience);
        Deadline asking = Deadline.after(patience.multipliedBy(SILENCE_FACTOR));
        String logged = "";
        while (true) {
            // The seeds come first: a member that is found in between has not been asked.
            List<String> seeds = silentSeeds.get();
            Map<String, Optional<RejoinStatus>> answers = askAll();
            Optional<String> clustered = first(answers, BootstrapCheck::isInCluster);
            if (clustered.isPresent()) {
                logger.info(
                        "{} does not bootstrap a cluster: it joins the cluster of {}",
                        self,
                        clustered.get());
                return false;
            }
            Optional<String> rival = firstRival();
            if (rival.isPresent()) {
                logger.info(
                        "{} does not bootstrap a cluster: it leaves that to {}", self, rival.get());
                return false;
            }
            Optional<String> silent = first(answers, Optional::isEmpty);
            Optional<String> awaited = awaited(seeds, answers.size() + 1);
            if (silent.isEmpty()) {
                if (awaited.isEmpty()
                        && (!answers.isEmpty() || looking.hasPassed())
                        && silentSeeds.get().isEmpty()) { // nor has one that failed in between
                    return true;
                }
                asking = Deadline.after(patience.multipliedBy(SILENCE_FACTOR));
            }
            if (awaited.isPresent() && looking.hasPassed() && !awaited.get().equals(logged)) {
                logged = awaited.get();
                logger.warn("{} has an empty disk, and waits for {}", self, logged);
            }
            if (asking.hasPassed()) {
                throw new IOException(
                        ("%s does not bootstrap a cluster: %s does not report whether it belongs to"
                             + " one; check that its Raft port is reachable, and restart this node")
                                .formatted(self, silent.orElse("a member")));
            }
            Thread.sleep(PERIOD);
        }
    }

    // The nodes that are missing, and what the operator can do.
    private Optional<String> awaited(List<String> seeds, int found) {
        if (!seeds.isEmpty()) {
            return Optional.of(
                    ("%s, which may belong to a cluster: start those nodes. To bootstrap a new"
                                    + " cluster without them, remove them from start-join-addrs")
                            .formatted(String.join(", ", seeds)));
        }
        if (found < expected) {
            return Optional.of(
                    ("%s nodes, of which it has found %s: start the others. To bootstrap a new"
                                    + " cluster without them, set bootstrap-expect to %2$s")
                            .formatted(expected, found));
        }
        return Optional.empty();
    }

    // A node answers only once it has decided, so two that ask each other would wait in vain. The
    // one with the first name goes on asking.
    private Optional<String> firstRival() {
        return members.get().stream()
                .filter(member -> member.tags().containsKey(Rejoin.BOOTSTRAP_TAG))
                .map(Member::name)
                .filter(name -> name.compareTo(self) < 0)
                .min(String::compareTo);
    }

    private Map<String, Optional<RejoinStatus>> askAll() {
        Map<String, Optional<RejoinStatus>> answers = new TreeMap<>();
        for (Member member : members.get()) {
            if (!member.name().equals(self)) {
                Optional<String> address = Optional.ofNullable(member.tags().get(Member.RAFT));
                answers.put(member.name(), address.flatMap(ask));
            }
        }
        return answers;
    }

    private static boolean isInCluster(Optional<RejoinStatus> answer) {
        return answer.filter(status -> status != RejoinStatus.NO_CLUSTER).isPresent();
    }

    private static Optional<String> first(
            Map<String, Optional<RejoinStatus>> answers, Predicate<Optional<RejoinStatus>> wanted) {
        return answers.entrySet().stream()
                .filter(answer -> wanted.test(answer.getValue()))
                .map(Map.Entry::getKey)
                .findFirst();
    }
}
