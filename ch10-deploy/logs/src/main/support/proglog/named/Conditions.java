package proglog.named;

import com.google.protobuf.CodedInputStream;
import java.io.IOException;
import java.util.Optional;
import proglog.Bytes;

/// The field `condition` of an envelope. It counts only at the beginning of a batch, so it goes
/// wherever the batch is forwarded, and only a node may write it. Its length tells an
/// [AppendCondition] from a [Stamp].
final class Conditions {

    private static final byte TAG = 0x0A; // field 1, with a length

    private Conditions() {}

    /// `envelope` with `condition`, which has less than 128 bytes.
    static Bytes with(Bytes condition, Bytes envelope) {
        byte[] both = new byte[2 + condition.length() + envelope.length()];
        both[0] = TAG;
        both[1] = (byte) condition.length();
        condition.copyTo(both, 2);
        envelope.copyTo(both, 2 + condition.length());
        return Bytes.wrap(both);
    }

    /// The condition of `envelope`, if it has one of that length.
    static Optional<Bytes> in(Bytes envelope, int length) {
        return envelope.length() >= 2 + length
                        && envelope.byteAt(0) == TAG
                        && envelope.byteAt(1) == length
                ? Optional.of(envelope.slice(2, length))
                : Optional.empty();
    }

    /// `envelope`, which is well-formed, without a condition that counts.
    static Bytes without(Bytes envelope) {
        Bytes rest = envelope;
        while (!rest.isEmpty() && rest.byteAt(0) == TAG) {
            CodedInputStream in = rest.shareWith(CodedInputStream::newInstance);
            try {
                in.skipField(in.readTag());
            } catch (IOException malformed) {
                throw new IllegalArgumentException("a value is no envelope", malformed);
            }
            rest = rest.slice(in.getTotalBytesRead(), rest.length() - in.getTotalBytesRead());
        }
        return rest;
    }
}
