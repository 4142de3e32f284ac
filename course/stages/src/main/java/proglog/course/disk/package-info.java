/// A disk in memory that can lose power, behind plain `java.nio`.
///
/// Code under test gets a `Path` from a [SimulatedDisk], and uses `Files` and `FileChannel` as on
/// any disk. The disk keeps three things of each file and folder ([Node]): what programs see, what
/// is synced, and the changes in between. A [PowerCut] says what becomes of those changes.
///
/// The disk promises less than most file systems do, so code that is right here is right there:
///
/// - A sync of a file covers the writes that were made before the sync began, and the file's size.
/// - A name is synced only by a sync of its folder. A rename within a folder is atomic.
/// - After a power cut, a byte that was written and not synced may be anything. No other byte
///   changes.
/// - A sync that fails drops its writes. Programs still see them, and later syncs succeed.
///
/// Where Linux and Windows differ, the disk acts as Linux does, and warns ([WindowsRules]).
@NullMarked
package proglog.course.disk;

import org.jspecify.annotations.NullMarked;
