package proglog.consensus.jraft.rpc;

import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.zip.CRC32C;
import proglog.CommitLogException;
import proglog.consensus.jraft.log.EntryHeader;
import proglog.consensus.jraft.log.EntryKind;
import proglog.consensus.jraft.log.RaftEntry;
import proglog.consensus.jraft.log.RaftLog;

/// Tells two entries of the same index and term apart. They exist only if a voter has forgotten its
/// vote, so that one term has had two leaders. Raft would take the two logs for equal.
///
/// Before a leader sends entries to a follower, it probes where their logs agree. A probe has no
/// entries, so JRaft ignores its data, which is the fingerprint of the entry that it names:
///
///     | next offset: 8 | time: 8 | CRC-32C of the command, or 0: 4 |
final class Fingerprint {

    private static final int BYTES = 20;

    private Fingerprint() {}

    /// `request` with its fingerprint from the leader's `log`, if it is a probe.
    static Message addTo(Message request, RaftLog log) {
        return request instanceof AppendEntriesRequest probe
                        && probe.getEntriesCount() == 0
                        && probe.hasData()
                ? of(probe, log).map(own -> probe.toBuilder().setData(own).build()).orElse(probe)
                : request;
    }

    /// Whether `log` has another entry with the index and the term that `request` probes.
    static boolean differs(AppendEntriesRequest request, RaftLog log) {
        return request.getEntriesCount() == 0
                && request.getData().size() == BYTES
                && of(request, log).filter(own -> !own.equals(request.getData())).isPresent();
    }

    private static Optional<ByteString> of(AppendEntriesRequest probe, RaftLog log) {
        try {
            return Optional.of(log.entry(probe.getPrevLogIndex()))
                    .filter(entry -> entry.header().term() == probe.getPrevLogTerm())
                    .map(Fingerprint::of);
        } catch (CommitLogException _) { // it is not on the disk, or corrupt
            return Optional.empty();
        }
    }

    // The offset and the time also reflect the entries before.
    private static ByteString of(RaftEntry entry) {
        EntryHeader header = entry.header();
        CRC32C crc = new CRC32C();
        if (header.kind() == EntryKind.DATA) {
            crc.update(entry.payload().asByteBuffer());
        }
        return ByteString.copyFrom(
                ByteBuffer.allocate(BYTES)
                        .putLong(header.nextOffset())
                        .putLong(header.timeNanos())
                        .putInt((int) crc.getValue())
                        .flip());
    }
}
