package proglog.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// The ACL that comes with Proglog, of which clusters and nodes get copies. Immutable.
///
/// @param folder with its two files
record SuppliedAccessList(Path folder) {

    private static final String MODEL = "model.conf";
    private static final String POLICY = "policy.csv";

    static SuppliedAccessList of(CommandContext context) {
        return new SuppliedAccessList(
                context.variable("PROGLOG_ACL")
                        .map(Path::of)
                        .orElseGet(() -> context.home().resolve("broker/topics/acl")));
    }

    /// Copies its files. One that exists is left as it is.
    void copyTo(Path model, Path policy) throws IOException {
        copy(MODEL, model);
        copy(POLICY, policy);
    }

    private void copy(String name, Path to) throws IOException {
        if (!Files.exists(to)) {
            Files.createDirectories(to.toAbsolutePath().getParent());
            Files.copy(folder.resolve(name), to);
        }
    }
}
