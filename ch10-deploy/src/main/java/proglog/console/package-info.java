/// The web console: one page on each node's admin port. Start with [Console], which connects the
/// parts, and [ConsoleRoutes], which lists the routes.
///
/// **The state of the cluster.** [ClusterView] builds it from this node's [LocalStatus] and from
/// those of its peers ([PeerStatusClient], [StatusService]). [StatePoller] updates it only while a
/// browser is connected, and [EventStream] sends each change. A slow viewer skips states
/// ([StateBroadcaster]).
///
/// **Topics and records.** [TopicRoutes], [PartitionRoutes] and [GroupRoutes] list and describe.
/// [RecordRoutes] shows records, which [RecordSearch] and [TopicSearch] find, and [AppendRoute]
/// appends one. [ReadPermits] bounds the memory of all reads.
///
/// **Access.** [RequestGuard] rejects foreign pages. The gate of the admin port, in
/// `proglog.agent`, authorizes each request, and a [Viewer] sees in lists only what the ACL allows.
///
/// The page itself is static ([PageFiles]), and gets all its data as JSON ([ConsoleJson]).
@NullMarked
package proglog.console;

import org.jspecify.annotations.NullMarked;
