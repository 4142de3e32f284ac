package proglog.storage.cli;

import proglog.storage.Frame;
import proglog.storage.SealedStore;
import proglog.storage.SegmentFiles;
import proglog.storage.StoreHeader;

/// Receives the content of a log while it is verified, in order. Not thread-safe.
interface LogVisitor {

    /// The compacted part begins, which precedes the segments.
    default void sealed(SealedStore store) {}

    /// A segment begins.
    default void segment(SegmentFiles files, StoreHeader header) {}

    /// An intact frame.
    default void frame(Frame frame) {}

    /// Something unexpected.
    default void finding(Finding finding) {}

    /// The segment has been read.
    default void segmentEnd(SegmentSummary summary) {}
}
