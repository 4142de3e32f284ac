/// Serves Metadata, and the requests that describe or change topics, settings and the cluster.
/// Start with [MetadataApi] and [TopicsApi]. Each handler runs on its connection's thread.
///
/// [TopicView] describes a topic for Metadata and for DescribeTopicPartitions. [AdminApis]
/// dispatches all requests but Metadata, such as those of [ConfigsApi], [AclsApi], [UsersApi] and
/// [ReassignmentsApi]. [Items] makes one change of the catalogue of a request's items.
///
/// **Invariant.** The handlers store nothing. They check the caller's permissions and translate,
/// and `proglog.topics` decides.
@NullMarked
package proglog.kafka.admin;

import org.jspecify.annotations.NullMarked;
