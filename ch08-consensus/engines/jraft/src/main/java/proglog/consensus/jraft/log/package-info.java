/// The Raft log: stores, finds and deletes entries in chapter 3's log. Records are stored only
/// here. Start with [RaftLog], whose changes [RaftLogWriter] makes.
///
/// **Entries.** [EntryHeader] has the stored format, with the entry's first offset. [LogEnd]
/// derives the next header, and [EntryCodec] converts JRaft's entries.
///
/// **Reads.** [EntrySearch] finds an entry by offset, time or term, [EntryReader] reads from there,
/// and [CommittedPrefix] says how far readers may go.
///
/// **Deletion and replacement.** [Retention] deletes old segments, and [LogFront] stands for what
/// was compacted or trimmed. [StagedLog] checks a received log before [LogFiles] replaces this one
/// with it.
///
/// **Invariants.**
///
/// - An entry's first offset is the next offset of the entry before it, and times never go back.
/// - The end of the log advances only over synced entries.
/// - Retention deletes no entry that Raft may still need.
@NullMarked
package proglog.consensus.jraft.log;

import org.jspecify.annotations.NullMarked;
