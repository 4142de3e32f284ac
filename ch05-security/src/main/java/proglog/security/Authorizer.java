package proglog.security;

import java.util.List;

/// Decides which subject may do which action. Thread-safe.
///
/// [#permits] is called once per call, and again after the rules have changed, so it may take
/// microseconds. [#generation()] is called for each message and must be very cheap.
public interface Authorizer {

    /// The ACL object for the cluster and its default log. It is the only object until chapter 10.
    String EVERYTHING = "*";

    /// The prefix of a partition's ACL object, as in `logs/orders`.
    String LOGS = "logs/";

    /// The prefix of a consumer group's ACL object, as in `groups/billing`.
    String GROUPS = "groups/";

    /// The prefix of a transactional id's ACL object.
    String TRANSACTIONS = "transactions/";

    /// The ACL object for what every client needs, such as the list of servers. A subject has
    /// access if it may perform the action on [#EVERYTHING], or any action on any partition.
    String ANYTHING = "(any log)";

    /// The ACL object for the broker's stored users and rules. No pattern matches it.
    String ACCESS = "logs/cluster:access";

    /// Whether `subject` may perform `action` on `object`. The default is to deny.
    boolean permits(Subject subject, String object, Action action);

    /// Whether a rule forbids the action, so that no other source of rules may allow it.
    default boolean denies(Subject subject, String object, Action action) {
        return false;
    }

    /// These rules as they apply to the client of the current gRPC call, for use on any thread. The
    /// broker's rules may depend on the client's address.
    default Authorizer inCall() {
        return this;
    }

    /// A number that changes whenever the rules change.
    ///
    /// A result of [#permits] stays valid while this number equals its value from before that call.
    long generation();

    /// The rules in effect, for admin tools; empty if this authorizer cannot list them.
    default List<AclEntry> entries() {
        return List.of();
    }
}
