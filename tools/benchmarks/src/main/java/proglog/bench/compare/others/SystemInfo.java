package proglog.bench.compare.others;

/// Describes a system for readers of the results.
///
/// @param name by which it is chosen
/// @param version of its servers
/// @param settings settings of its servers and client that differ from the defaults
/// @param isSynced whether an append is on disks when it is acknowledged
/// @param synced what is on how many disks then
public record SystemInfo(
        String name, String version, String settings, boolean isSynced, String synced) {}
