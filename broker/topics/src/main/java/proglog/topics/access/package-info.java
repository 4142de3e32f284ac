/// The users and ACL rules that the cluster stores, and the permission that each request needs.
/// Start with [ClusterAcl], which any thread may ask. It decides by the stored rules ([RuleIndex])
/// and the node's policy file ([FileRules]) together.
///
/// **Users and rules.** [StoredAccess] has them as this node knows them, and [RuleChanges] and
/// [Passwords] change them. [Permission] translates between the actions of a policy file and
/// Kafka's operations. In the package `cluster`, `Mandate` authorizes a change against the state
/// that it changes, and `RegistrySpread` finds the nodes that may not have a change.
///
/// **The table of permissions.** [Need] says which operation each request needs, on Kafka's port,
/// gRPC and HTTP alike. [Permissions] asks the ACL whether a client has what a row needs, and
/// [CallGate] does so for each gRPC call. To add a request, name it in a row. If its handler finds
/// further resources in the request's body, name it in their rows too, and let the handler require
/// those.
///
/// **Invariants.**
///
/// - A stored rule means what it means in Kafka, and a denial wins.
/// - A node uses no stored user, and no stored rule but denials, before its catalogue has been
///   current, and never goes back to an older version of them.
/// - Every request has a row in the table, and no port decides a request without it. A denial of an
///   operation denies only the rows that name that operation.
@NullMarked
package proglog.topics.access;

import org.jspecify.annotations.NullMarked;
