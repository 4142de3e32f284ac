package proglog.course.broker;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// What has been sent, and therefore what a read may and has to return. Not thread-safe.
///
/// Scripts send each record once. The ledger has equal records, so [Bank] judges that topic.
final class Records {

    /// What a transaction's producer has asked for, or has been told.
    enum Fate {
        OPEN,
        IN_DOUBT,
        COMMITTED,
        ABORTED
    }

    static final class Transaction {
        private Fate fate = Fate.OPEN;
        private @Nullable Item seen;

        void become(Fate next) {
            fate = next;
            judge();
        }

        private void judge() {
            if (seen != null && fate == Fate.ABORTED) {
                throw new Breach(
                        "An aborted read: a reader has got %s, and for its producer that transaction is aborted."
                                .formatted(seen),
                        "Does read skip aborted records? Can anything commit a part of the"
                                + " transaction, or tell the producer another outcome than the"
                                + " partitions?");
            }
            if (seen != null && fate == Fate.OPEN) {
                throw new Breach(
                        "A reader gets the undecided record %s: its producer has not asked to commit it."
                                .formatted(seen),
                        "Does read stop at the last stable offset? Can a request of another"
                                + " transaction decide this one?");
            }
        }
    }

    private record Sent(String partition, long begun, Optional<Transaction> transaction) {}

    private final Map<Item, Sent> sent = new LinkedHashMap<>();
    private final Map<Item, Long> acknowledged = new HashMap<>();

    void sending(Item item, String partition, long moment, Optional<Transaction> transaction) {
        sent.put(item, new Sent(partition, moment, transaction));
    }

    void acknowledged(Item item, long moment) {
        acknowledged.put(item, moment);
    }

    void read(String partition, Item item) {
        if (partition.startsWith(Bank.LEDGER)) {
            return;
        }
        Sent origin = origin(item);
        if (!origin.partition().equals(partition)) {
            throw new Breach(
                    "%s is in `%s`, and its key belongs in `%s`."
                            .formatted(item, partition, origin.partition()),
                    "The partition's number is Math.floorMod(key.hashCode(), n).");
        }
        origin.transaction()
                .ifPresent(transaction -> {
                    transaction.seen = item;
                    transaction.judge();
                });
    }

    private Sent origin(Item item) {
        Sent origin = sent.get(item);
        if (origin == null) {
            throw new Breach(
                    "A reader gets %s, which nobody has sent.".formatted(item),
                    "A page has only records, with the key and the value of their send. Does a"
                            + " static field outlive a run?");
        }
        return origin;
    }

    /// What these whole partitions still lack. Throws what no waiting can mend.
    Optional<Breach> missingFrom(Map<String, List<Item>> partitions) {
        partitions.values().forEach(this::requireOrder);
        return sent.keySet().stream()
                .filter(item ->
                        isDue(item)
                                && !partitions
                                        .getOrDefault(origin(item).partition(), List.of(item))
                                        .contains(item))
                .findFirst()
                .map(item ->
                        missing(
                                item,
                                partitions.getOrDefault(origin(item).partition(), List.of())));
    }

    private void requireOrder(List<Item> items) {
        for (int i = 0; i < items.size(); i++) {
            Item item = items.get(i);
            for (Item before : items.subList(0, i)) {
                if (before.equals(item)) {
                    throw new Breach(
                            "%s was sent once, and is read twice.".formatted(item),
                            "Does a retry keep its number? Does the partition drop every number up"
                                    + " to that client's highest? Is next behind the page's last"
                                    + " record?");
                }
                if (acknowledged.getOrDefault(item, Long.MAX_VALUE) < origin(before).begun()) {
                    throw new Breach(
                            "%s is read before %s, which was sent first.".formatted(before, item),
                            "A record takes its offset before send returns, and keeps it.");
                }
            }
        }
    }

    private boolean isDue(Item item) {
        return origin(item)
                .transaction()
                .map(transaction -> transaction.fate == Fate.COMMITTED || transaction.seen != null)
                .orElse(acknowledged.containsKey(item));
    }

    private Breach missing(Item item, List<Item> read) {
        Sent origin = origin(item);
        boolean mayHang =
                sent.values().stream()
                        .anyMatch(other ->
                                other.partition().equals(origin.partition())
                                        && other.begun() < origin.begun()
                                        && other.transaction()
                                                .filter(transaction -> transaction.seen == null)
                                                .isPresent());
        if (mayHang && read.stream().allMatch(other -> origin(other).begun() < origin.begun())) {
            return new Breach(
                    "A reader never gets to %s in `%s`. That looks like a hanging transaction before it."
                            .formatted(item, origin.partition()),
                    "Does a marker follow each undecided record, even one that comes late? Does"
                        + " next move past aborted records? If so, was this record stored at all?");
        }
        Optional<Item> sibling = origin.transaction().map(transaction -> transaction.seen);
        if (sibling.isPresent()) {
            return new Breach(
                    "A torn transaction: a reader gets %s, and never %s of the same transaction."
                            .formatted(sibling.get(), item),
                    "Are all its records stored under one identity? Does each of its partitions get"
                            + " the same marker, whoever crashes, and does no earlier record hang"
                            + " there?");
        }
        return origin.transaction().isPresent()
                ? new Breach(
                        "%s is committed, and a reader never gets it.".formatted(item),
                        "Does its partition get the marker? Can anything change a decision, or take"
                                + " the record for a retry?")
                : new Breach(
                        "%s is acknowledged, and a reader never gets it.".formatted(item),
                        "Does send wait for Applied? Can the partition take a new record for a"
                                + " retry, or next skip one?");
    }
}
