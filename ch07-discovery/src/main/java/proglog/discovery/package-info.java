/// The members of a cluster, which find each other by gossip. Start with [Membership].
///
/// **Design.** Atomix's implementation of SWIM probes, suspects and gossips ([Swim]). Its messages
/// travel over mutual TLS ([Transport]), and [HandshakeCheck] rejects a node of another cluster or
/// with a name that is taken. Atomix sends each update once, to two members, so [PeerFinder] keeps
/// looking: at the [SeedAddresses], at the addresses of failed members, and in the member lists of
/// others ([PeerExchange]).
///
/// What this node believes is one immutable [MembershipView]. Each listener has a thread
/// ([ListenerThread]) that compares the view it last delivered with the current one. So a slow
/// listener needs no queue, delays no other listener, and converges on the current view.
///
/// [Replicator] copies the logs of the members. It shows why that is not replication: the copies
/// are copied again, and no two logs have the same order.
///
/// **The classes.** Read those above first, with [AtomixMembership], which connects them. The
/// others are for:
///
/// - Settings: [MembershipConfig], and [DiscoveryOptions] for a command.
/// - Connections: [ConnectionPool] keeps them, [PeerFrame] has their format, and each begins with a
///   [Hello] and a [Verdict].
/// - Telling nodes apart: [StartId] after a restart, and [ClusterChoice] after a restore.
///
/// **What it leaves out, and what that costs.**
///
/// - Members do not agree. Views differ for a while after each change, and for as long as a
///   partition lasts. A decision that needs agreement takes the consensus of chapter 8.
/// - A failure is inferred from silence alone. A member that pauses for longer than its [Periods]
///   allow is declared failed, and rejoins afterwards. A member that can call others but cannot be
///   called is suspected again and again.
/// - There is no UDP. Each pair of members has two TLS connections, which suits a handful of nodes
///   and not hundreds.
/// - Members trust each other. Whoever has a node's key can spread false gossip, take any free
///   name, and send any bytes to Kryo, Atomix's serializer.
/// - Nothing is stored. A restarted node knows only its seed addresses.
/// - Listeners get no history. A member that came and went while a listener was busy causes no
///   event.
@NullMarked
package proglog.discovery;

import org.jspecify.annotations.NullMarked;
