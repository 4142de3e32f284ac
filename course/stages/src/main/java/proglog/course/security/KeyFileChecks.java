package proglog.course.security;

import static proglog.course.security.Role.CLIENT;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Stage 5g: only its owner reads a key, and no call destroys one.
public abstract class KeyFileChecks extends CertificateChecks {

    protected KeyFileChecks(Create create, Issue issue) {
        super(create, issue);
    }

    @Test
    void onlyItsOwnerReadsAKey() throws IOException {
        if (ours.folder().getFileSystem().supportedFileAttributeViews().contains("posix")) {
            for (String name : ALL) {
                String mode =
                        PosixFilePermissions.toString(Files.getPosixFilePermissions(key(name)));
                require(
                        mode.endsWith("------"),
                        "Other users can open %s-key.pem: its permissions are %s."
                                .formatted(name, mode),
                        "Create a key's file with the permissions rw-------.");
            }
        }
    }

    @Test
    void createReplacesNoFile() throws Exception {
        steps.add("create is called again.");
        requireRejected("ca", () -> create.run(ours.folder(), now));
        Files.delete(key("ca"));
        steps.add("ca-key.pem is moved into a safe, and create is called again.");
        requireRejected("ca", () -> create.run(ours.folder(), now));
    }

    @Test
    void issueReplacesNoFile() throws Exception {
        Files.delete(key("root"));
        Files.delete(ours.folder().resolve("nobody.pem"));
        steps.add("root-key.pem and nobody.pem are moved to other machines.");
        for (String name : List.of("ca", "root", "nobody")) {
            requireRejected(name, () -> issue(name, CLIENT, List.of()));
        }
    }

    private interface Call {
        void run() throws Exception;
    }

    private void requireRejected(String name, Call call) throws Exception {
        List<String> before = ours.texts();
        boolean isRejected = false;
        try {
            call.run();
        } catch (FileAlreadyExistsException _) {
            isRejected = true;
        }
        require(
                isRejected && ours.texts().equals(before),
                isRejected
                        ? "The call throws, but has changed the directory."
                        : "The call does not throw, though a file of " + name + " exists.",
                "If one of the two files exists, throw FileAlreadyExistsException before you"
                        + " write either.");
    }
}
