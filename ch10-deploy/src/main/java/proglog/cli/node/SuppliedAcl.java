package proglog.cli.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import proglog.cli.terminal.CommandContext;

/// The ACL that comes with Proglog, of which clusters and nodes get copies. Immutable.
///
/// @param folder with its two files
public record SuppliedAcl(Path folder) {

    private static final String MODEL = "model.conf";
    private static final String POLICY = "policy.csv";

    public static SuppliedAcl of(CommandContext context) {
        return new SuppliedAcl(
                context.variable("PROGLOG_ACL")
                        .map(Path::of)
                        .orElseGet(() -> context.home().resolve("broker/topics/acl")));
    }

    /// Copies its files. One that exists is left as it is.
    public void copyTo(Path model, Path policy) throws IOException {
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
