package proglog.topics.catalogue;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import proglog.consensus.Share;
import proglog.text.VisibleText;

/// Counts who holds how much of one limit, and decides whom that limit rejects or evicts.
/// Thread-safe. Internal: it is public for Kafka's port.
///
/// A [Share] is a fraction of the room that all others leave, so a program that never stops still
/// leaves room. All shares but the last bind only the principal that holds the most:
///
/// ```text
///    3/4   the new entries of one of its families are rejected
///   13/16  that family's running entries cannot grow
///    7/8   all its new entries are rejected
///   15/16  nothing can grow; only this share binds the other principals too
/// ```
///
/// Where entries can be evicted, that begins shortly before a share for new entries is full, and
/// also hits only that principal. If it has nothing to evict, it waits.
public final class Holdings {

    private static final Share OF_A_FAMILY = new Share(6);
    private static final Share OF_A_PRINCIPAL = new Share(7);
    private static final double CROWDED = 15.0 / 16; // of a share: eviction begins
    private static final double RELIEVED = 7.0 / 8; // and ends

    // Each entry may be a family, so families share counters. Few meet a large one that way.
    private static final int FAMILIES = 1 << 14;

    private final Map<Integer, Account> accounts = new HashMap<>(); // by key; guarded by this
    private long total; // guarded by this

    /// What asks for room.
    public enum Claim {
        /// A further entry, such as a group or a transactional id.
        NEW,
        /// An entry that is in use, and grows.
        RUNNING
    }

    private static final class Account {
        final Map<Integer, Long> families = new HashMap<>();
        long held;

        long of(Holder holder) {
            return families.getOrDefault(counter(holder), 0L);
        }

        long largestFamily() {
            return families.values().stream().reduce(0L, Math::max);
        }
    }

    private static int counter(Holder holder) {
        return Math.floorMod(holder.family().hashCode(), FAMILIES);
    }

    /// Counts `amount` for `holder`. It is negative for an entry that goes.
    public synchronized void add(Holder holder, long amount) {
        if (amount == 0) {
            return;
        }
        Account account = accounts.computeIfAbsent(holder.key(), _ -> new Account());
        if (!holder.family().isEmpty()) {
            account.families.merge(
                    counter(holder), amount, (sum, more) -> sum + more == 0 ? null : sum + more);
        }
        account.held += amount;
        total += amount;
        if (account.held == 0) {
            accounts.remove(holder.key());
        }
    }

    public synchronized void clear() {
        accounts.clear();
        total = 0;
    }

    /// What all holders have together.
    public synchronized long total() {
        return total;
    }

    /// What the principal with `key` holds.
    public synchronized long of(int key) {
        Account account = accounts.get(key);
        return account == null ? 0 : account.held;
    }

    /// What the family of `holder` holds.
    public synchronized long ofFamily(Holder holder) {
        return accounts.getOrDefault(holder.key(), new Account()).of(holder);
    }

    /// What each principal holds, by its key.
    public synchronized Map<Integer, Long> byPrincipal() {
        Map<Integer, Long> all = new HashMap<>();
        accounts.forEach((key, account) -> all.put(key, account.held));
        return all;
    }

    /// Whether `total` fits into every share of `limit`, so that nothing need be counted.
    public static boolean admitsAll(long limit, long total) {
        return total <= OF_A_FAMILY.of(limit, 0);
    }

    /// Why `holder` may not have `more` of `limit`, as the start of a message; empty if it may.
    public synchronized Optional<String> obstacle(
            long limit, Holder holder, long more, Claim claim) {
        Account own = accounts.getOrDefault(holder.key(), new Account());
        long family = own.of(holder);
        long leftToFamily = limit - (total - family);
        long left = limit - (total - own.held);
        boolean isNew = claim == Claim.NEW;
        boolean isFamilyFull =
                !holder.family().isEmpty()
                        && family + more
                                > OF_A_FAMILY.of(leftToFamily, 0) + (isNew ? 0 : leftToFamily / 16);
        if (own.held + more > left * 15 / 16
                || (isNew && own.held + more > OF_A_PRINCIPAL.of(left, 0) && holdsTheMost(own))) {
            return Optional.of(full(holder));
        }
        return isFamilyFull && holdsTheMost(own)
                ? Optional.of(familyFull(holder))
                : Optional.empty();
    }

    private boolean holdsTheMost(Account own) {
        return accounts.values().stream().allMatch(other -> other.held <= own.held);
    }

    private static String full(Holder holder) {
        return holder.describe() + " has used up its share";
    }

    private static String familyFull(Holder holder) {
        return "names like '%s' of %s have used up their share"
                .formatted(VisibleText.line(holder.family()), holder.describe());
    }

    /// The used fraction of the share of `limit` that is the first to reject.
    public double usage(long limit) {
        return usage(limit, OF_A_PRINCIPAL, OF_A_FAMILY);
    }

    synchronized double usage(long limit, Share ofPrincipal, Share ofFamily) {
        return largest()
                .map(Map.Entry::getValue)
                .map(most ->
                        Math.max(
                                ofPrincipal.usage(most.held, limit, total),
                                ofFamily.usage(most.largestFamily(), limit, total)))
                .orElse(0.0);
    }

    private Optional<Map.Entry<Integer, Account>> largest() {
        return accounts.entrySet().stream()
                .max(Comparator.comparingLong(one -> one.getValue().held));
    }

    /// The key of the principal whose entries are evicted now; empty while `limit` has room.
    public synchronized OptionalInt payer(long limit) {
        return total > OF_A_FAMILY.of(limit, 0) * CROWDED && usage(limit) > CROWDED
                ? OptionalInt.of(largest().orElseThrow().getKey())
                : OptionalInt.empty();
    }

    /// The entries to evict now, of those that `mayGo`, which begin with the one to go first.
    ///
    /// They all belong to the [#payer]. A family that fills its share pays for that alone. If the
    /// principal fills its share, the families that are small beside its others are spared.
    public synchronized <T> List<T> surplus(
            long limit, List<T> mayGo, Function<T, Holder> holders, ToLongFunction<T> amounts) {
        List<T> chosen = new ArrayList<>();
        OptionalInt payer = payer(limit);
        if (payer.isEmpty()) {
            return chosen;
        }
        Account account = accounts.getOrDefault(payer.getAsInt(), new Account());
        long small = account.held / Math.max(1, account.families.size()) / 2;
        Map<Integer, Long> freedOfFamily = new HashMap<>();
        long freed = 0;
        for (T entry : mayGo) {
            Holder holder = holders.apply(entry);
            long family = account.of(holder) - freedOfFamily.getOrDefault(counter(holder), 0L);
            boolean isFamilyDue = OF_A_FAMILY.usage(family, limit, total - freed) > RELIEVED;
            boolean isDue =
                    OF_A_PRINCIPAL.usage(account.held - freed, limit, total - freed) > RELIEVED;
            if (holder.key() == payer.getAsInt()
                    && (isFamilyDue || (isDue && account.of(holder) >= small))) {
                chosen.add(entry);
                freed += amounts.applyAsLong(entry);
                freedOfFamily.merge(counter(holder), amounts.applyAsLong(entry), Long::sum);
            }
        }
        return chosen;
    }
}
