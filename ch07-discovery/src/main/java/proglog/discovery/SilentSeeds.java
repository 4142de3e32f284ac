package proglog.discovery;

import java.util.List;
import java.util.stream.Stream;

/// Finds the seeds at which no member is known. Immutable; it reads the current view.
///
/// @param join the seeds, as they are configured
record SilentSeeds(List<String> join, Resolver resolver, UnknownPeers unknownPeers) {

    /// The silent addresses, and the names that have no address.
    List<String> find() {
        // A new SeedAddresses forgets the address of a replaced pod, where no node will respond.
        SeedAddresses seeds = new SeedAddresses(join, resolver);
        List<String> silent = seeds.look().stream().filter(unknownPeers::mayBeAt).toList();
        return Stream.concat(silent.stream(), seeds.unknown().stream()).toList();
    }
}
