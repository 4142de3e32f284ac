/// The programs of chapter 3. [Main] is chapter 1's server with a log in files. [LogCommand] is
/// `proglog log dump` and `proglog log verify`; start there.
///
/// A [Verification] checks each segment ([SegmentCheck]): its frames ([StoreCheck]) and its index
/// ([IndexCheck]). It continues after a corrupt frame, and gives each [Finding] to a [Report],
/// which is a [TextReport] for people or a [JsonReport] for programs.
///
/// **Invariant.** `dump` and `verify` only read. So they work on a corrupt log, and on one that
/// another process has open, whose last write may look torn.
@NullMarked
package proglog.storage.cli;

import org.jspecify.annotations.NullMarked;
