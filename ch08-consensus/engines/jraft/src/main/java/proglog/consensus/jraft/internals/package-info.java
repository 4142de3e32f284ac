/// Reaches into the private parts of JRaft and of its Disruptor. Start with [PrivateMember], which
/// lists them. `docs/development/engine-options.md` says how the behaviour differs from that of
/// JRaft.
///
/// **Invariant.** Only this package uses reflection, and one list has every member that it reaches.
/// `JRaftInternalsTest` holds that. The engine resolves the whole list before it opens a Raft log,
/// and fails with the names of all members that are missing or have another type.
///
/// **An upgrade of JRaft.** The code is written for JRaft 1.4.1 and the Disruptor 3.3.7. Stay on
/// those versions unless a later one has a fix that you need. Upstream's pull request 1238 replaces
/// JRaft's Disruptor fields by a factory. With a release that has it, rewrite [PooledQueue] and
/// [SparseRing] for that factory, and delete [QueueHook].
///
/// 1. Change `jraft.version` in the root POM, and run `./proglog test PrivateMemberTest`. It names
///    the members that have changed.
/// 2. Check the assumptions below in the new sources. A member can keep its name and change its
///    meaning.
/// 3. Run `./proglog test jraft topics` and the torture test (`docs/development/torture.md`).
///
/// What each class assumes, and what happens otherwise:
///
/// - [QueueHook]: `init` builds each queue by `DisruptorBuilder.build`, on the calling thread, and
///   no other code in the process has started a node of JRaft before. Otherwise each replica keeps
///   five threads, and in the second case the server log says so.
/// - [SharedQueues]: a queue's event factory is nested in its owner, and the timer for reads gets
///   its task after the queue for reads is built. Otherwise writes block the wrong pool, or each
///   replica keeps a thread.
/// - [PooledQueue]: a queue has one handler and one thread, and publishing an event signals the
///   wait strategy. Otherwise partitions hang, or keep threads of their own.
/// - [SparseRing]: a ring's array has equal padding at both ends, and a handled event holds nothing
///   that is needed later. Otherwise a partition fails when it wakes.
/// - [LockedNode]: the leader judges its majority and a new voter by `getLastRpcSendTimestamp`, and
///   no read relies on that time; `init` creates the timers on the calling thread; `becomeLeader`
///   needs only the role of a candidate; a vote request stores its term on the calling thread,
///   under the lock. Otherwise leaders step down when they wake, reads are stale, timers do not
///   stop, new partitions need an election, or a vote takes two writes.
/// - [AppliedPrefix]: the previous index 0 matches every log, and commits nothing. Otherwise a
///   leader retries forever, or a follower commits entries that it has not compared.
/// - [HeldEntries] and [ReleasedEntries]: only `setSnapshot` and `clearBufferedLogs` release
///   entries, and `lastSnapshotId` is changed in place. Otherwise followers that catch up have to
///   start again, or retention stops.
/// - [ReplicatorPause]: `block` releases the replicator's lock, and `unBlockAndSendNow` takes it.
///   Otherwise a follower gets no more entries.
/// - [OfferRenewal]: a running replicator calls `connect` only before it opens a snapshot, and
///   `resetInflights` closes its reader. Otherwise a follower loses its heartbeats during a
///   download.
/// - [EndlessLease]: a pre-vote response with a higher term ends a follower's lease. Otherwise a
///   group that grows to two voters may elect no leader.
/// - [CallbackPool]: the tasks that send new entries are lambdas of `LogManagerImpl`. Otherwise
///   each append wakes more threads.
/// - [FileReaders]: a snapshot's reader is registered before the snapshot is offered. Otherwise no
///   snapshot is sent.
///
/// Other packages extend public classes of JRaft, which the compiler checks. It does not check the
/// two files in `META-INF/services`, the names of the system properties in `JRaftOptions`, that
/// JRaft leaves free the field number of `ReadActivity`, or that it ignores the data of a probe,
/// which holds a `Fingerprint`.
///
/// **An upgrade of the JDK.** The engine is tested on JDK 25 only.
///
/// - From JDK 26 on, setting a final field warns, and a later JDK will reject it (JEP 500).
///   [SparseRing] sets `RING_SEQUENCER`. The list still resolves, but once the JDK rejects that,
///   each partition fails to open with `cannot set`. Then start nodes with
///   `--enable-final-field-mutation=ALL-UNNAMED`.
/// - The Disruptor's rings use the memory access of `sun.misc.Unsafe`, which the launcher allows by
///   a flag. On a JDK that has removed it, no group starts. Then upgrade to a JRaft and a Disruptor
///   that do without it.
@NullMarked
package proglog.consensus.jraft.internals;

import org.jspecify.annotations.NullMarked;
