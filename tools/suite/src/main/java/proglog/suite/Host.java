package proglog.suite;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import proglog.learn.ClassPath;

/// Modules whose tests share JVMs. Immutable.
///
/// A new JVM spends up to half a minute on loading and compiling Netty, gRPC and TLS. A later
/// chapter has the libraries of the earlier ones, so its JVMs can run their tests, too.
///
/// @param module gives the JVMs their flags and their working directory
/// @param guests the modules that name `module` as `tests.host` in their pom.xml
record Host(Module module, List<Module> guests) {

    /// A module that shares no JVM.
    static Host alone(Module module) {
        return new Host(module, List.of());
    }

    /// The host of each module of a run. A module whose host takes no part runs alone, because the
    /// host may not be built.
    static Function<Module, Host> among(List<Module> modules) {
        Map<Module, Host> hosts = new HashMap<>();
        Map<Optional<String>, List<Module>> byHost =
                modules.stream().collect(Collectors.groupingBy(guest -> guest.settings().host()));
        for (Module module : modules) {
            List<Module> guests = byHost.getOrDefault(Optional.of(module.path()), List.of());
            Host host = new Host(module, guests);
            hosts.putIfAbsent(module, host);
            guests.forEach(guest -> hosts.put(guest, host));
        }
        return module -> hosts.getOrDefault(module, alone(module));
    }

    /// The host's classes and resources come first.
    ClassPath classPath() {
        return guests.stream().map(Module::classPath).reduce(module.classPath(), ClassPath::and);
    }
}
