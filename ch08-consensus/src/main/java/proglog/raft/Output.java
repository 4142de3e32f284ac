package proglog.raft;

import java.util.List;
import java.util.Optional;

/// What a server has to do after it was told something. Immutable.
///
/// In this order, and one output after the other:
///
/// 1. send [#messages];
/// 2. store [#currentTerm] with [#votedFor], then [#snapshot], then [#entries], and sync the disk;
/// 3. tell [Raft#stored], which may produce more messages.
///
/// Meanwhile other things may happen to the server, and the steps of several outputs may be joined.
/// [#committed] may be applied, and [#reads] answered, at any time.
///
/// @param currentTerm the term to be stored
/// @param votedFor the vote to be stored with it, or an empty name
/// @param snapshot replaces the stored snapshot, all stored entries and the state machine's state
/// @param entries replace what is stored at the index of the first of them and behind it
/// @param messages may be sent before anything is stored
/// @param committed the entries to be applied next
/// @param reads may be answered once their readIndex is applied
/// @param messagesOnceStored kept for [Raft#stored]
public record Output(
        long currentTerm,
        String votedFor,
        Optional<Snapshot> snapshot,
        List<LogEntry> entries,
        List<OutgoingMessage> messages,
        List<LogEntry> committed,
        List<ReadIndex.Reply> reads,
        List<OutgoingMessage> messagesOnceStored) {}
