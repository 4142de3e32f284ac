package proglog.cli.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import proglog.agent.PrivateDirectory;
import proglog.storage.PortableFiles;

/// Tells the files that Proglog has made in a local cluster's directory from all others, and
/// deletes only the former. It follows no symbolic link in the directory. Immutable.
public record ClusterFiles(ClusterDirectory directory) {

    /// The first line of the nodes' settings, and of the files for clients.
    public static final String HEADING = "# written by ./proglog up, which overwrites changes";

    private static final String MARKER = ".proglog-cluster";
    private static final String AT_THE_TOP =
            "cluster\\.properties(\\.tmp)?|moving|client\\d+\\.tmp|console-token(\\d*\\.tmp)?";
    private static final String OF_A_NODE = "data|log|pid|node\\.yaml(\\.tmp)?";
    private static final String OF_THE_ACL =
            "model\\.conf|policy\\.csv|users\\.scram|\\.users\\.scram\\.lock|\\.users\\d+\\.tmp";

    // What an otherwise empty directory has from its file system, a file manager, or Git.
    private static final String OF_NO_ONE = "lost\\+found|\\.DS_Store|\\.gitignore|\\.gitkeep";

    /// Whether `up` has taken the directory. One of an earlier version has no marker.
    public boolean isOurs() throws IOException {
        for (LocalNode node : directory.nodesWithFiles()) {
            if (hasHeading(node.settings())) {
                return true;
            }
        }
        return Files.exists(marker()) || hasPlan();
    }

    private boolean hasPlan() {
        try {
            return directory.plan().isPresent();
        } catch (IOException _) { // the file of another program, which has the same name
            return false;
        }
    }

    /// Takes the directory for a cluster. It must be missing, empty, or taken already.
    public void claim() throws IOException {
        List<String> others = others();
        if (!others.isEmpty() && !isOurs()) {
            throw new IOException(
                    "%s has no cluster, but other files, such as %s; set PROGLOG_CLUSTER_DIR to a new or empty directory"
                            .formatted(directory.path(), others.getFirst()));
        }
        mark();
    }

    /// Notes that the directory is a cluster's, and closes it to other users.
    public void mark() throws IOException {
        // The server logs name topics and groups, and a setting may have a password.
        PrivateDirectory.create(directory.path());
        Files.write(marker(), new byte[0]);
    }

    /// Deletes the cluster, and returns the names of the files that stay because Proglog has not
    /// made them. The lock file stays too, since another command may be waiting for it. Deletes
    /// nothing if a process uses a node's files.
    public List<String> delete() throws IOException {
        if (!isOurs()) {
            return others();
        }
        for (LocalNode node : directory.nodesWithFiles()) {
            NodeSearch.requireUnused(node);
        }
        mark(); // so that the next attempt finishes one that is interrupted
        for (LocalNode node : directory.nodesWithFiles()) {
            deleteIn(node.folder(), OF_A_NODE);
            deleteIfEmpty(node.folder());
        }
        deleteIn(directory.accessPolicy().resolveSibling(""), OF_THE_ACL);
        deleteIfEmpty(directory.accessPolicy().resolveSibling(""));
        IssuedFiles.delete(directory.certificates());
        for (Path file : List.of(directory.kcatSettings(), directory.clientSettings())) {
            if (hasHeading(file)) {
                PortableFiles.deleteTree(file);
            }
        }
        deleteIn(directory.path().toRealPath(), AT_THE_TOP);
        List<String> others = others();
        if (others.isEmpty()) { // otherwise the marker lets `up` use the directory again
            Files.delete(marker());
        }
        return others;
    }

    private static void deleteIn(Path folder, String names) throws IOException {
        if (Files.isDirectory(folder, NOFOLLOW_LINKS)) {
            for (String name : PortableFiles.names(folder)) {
                Path file = folder.resolve(name);
                if (name.matches(names)
                        && (name.equals("data") || !Files.isDirectory(file, NOFOLLOW_LINKS))) {
                    PortableFiles.deleteTree(file);
                }
            }
        }
    }

    /// Deletes `folder` if it is a directory without entries.
    public static void deleteIfEmpty(Path folder) throws IOException {
        if (Files.isDirectory(folder, NOFOLLOW_LINKS) && PortableFiles.names(folder).isEmpty()) {
            PortableFiles.deleteTree(folder);
        }
    }

    private List<String> others() throws IOException {
        List<String> others = new ArrayList<>(PortableFiles.names(directory.path()));
        others.removeIf(name -> name.equals(MARKER) || name.matches(OF_NO_ONE));
        if (Files.isRegularFile(directory.lock()) && Files.size(directory.lock()) == 0) {
            others.remove(String.valueOf(directory.lock().getFileName()));
        }
        return others.stream().sorted().toList();
    }

    private static boolean hasHeading(Path file) throws IOException {
        if (!Files.isRegularFile(file)) {
            return false;
        }
        byte[] heading = HEADING.getBytes(UTF_8);
        try (InputStream text = Files.newInputStream(file)) {
            return Arrays.equals(text.readNBytes(heading.length), heading);
        }
    }

    private Path marker() {
        return directory.path().resolve(MARKER);
    }
}
