/// A log over gRPC.
///
/// [LogService] answers a call on the thread that gRPC calls it on. Only a [ConsumeStream] has a
/// thread of its own, because it outlives that call: it waits in turn for the consumer and for the
/// log, so a slow consumer costs one record of memory. [Statuses] tells a client what a failure
/// means for its records.
///
/// Each request is an append of its own, and each response carries one record. That is simple, and
/// it costs one sync for each request of a producer.
@NullMarked
package mylog.grpc;

import org.jspecify.annotations.NullMarked;
