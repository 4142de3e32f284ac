package proglog.launcher;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.Reader;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Properties;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/// Downloads the Maven that the wrapper names, through the user's mirror and proxy. Immutable.
///
/// The wrapper itself tries only Maven Central, and needs `unzip` or PowerShell. So Maven is put
/// where the wrapper looks for it: then `./mvnw` works too, in the checkout and in `my-proglog`.
record MavenHome(Machine machine, Path root) {

    private static final String WRAPPER = ".mvn/wrapper/maven-wrapper.properties";
    private static final String IN_A_REPOSITORY = "/org/apache/maven/";

    /// The program that starts Maven.
    Path program(PrintStream out) {
        Path wrapper = root.resolve(machine.isWindows() ? "mvnw.cmd" : "mvnw");
        if (!Files.exists(root.resolve(WRAPPER))) {
            return wrapper; // it says what is wrong
        }
        try (Reader file = Files.newBufferedReader(root.resolve(WRAPPER))) {
            Properties pinned = new Properties();
            pinned.load(file);
            Path home = install(pinned, out);
            return machine.isWindows() ? home.resolve("bin/mvn.cmd") : wrapper;
        } catch (IOException e) {
            throw LaunchException.notBuilt("cannot install Maven: " + e);
        }
    }

    private Path install(Properties pinned, PrintStream out) throws IOException {
        String published = pinned.getProperty("distributionUrl", "");
        String path = published.substring(published.indexOf(IN_A_REPOSITORY));
        Optional<String> named = machine.variable("MVNW_REPOURL").map(url -> url + path);
        Path home = home(named.orElse(published));
        if (Files.isDirectory(home)) {
            return home;
        }
        MavenSettings settings = MavenSettings.read(machine);
        Optional<MavenSettings.Repository> mirror = settings.central().filter(_ -> named.isEmpty());
        URI address =
                address(
                        mirror.map(one -> one.url().replaceFirst("/+$", "") + path)
                                .orElse(named.orElse(published)));
        Download download =
                new Download(machine, settings, address, mirror.map(MavenSettings.Repository::id));
        out.println("downloading Maven, once: " + download.shown());
        byte[] archive = download.bytes();
        if (!sha256(archive).equals(pinned.getProperty("distributionSha256Sum"))) {
            throw download.failure("its checksum is not the one in " + WRAPPER);
        }
        unpack(archive, home);
        return home;
    }

    private URI address(String text) {
        try {
            if (Download.hasSlashInPassword(text)) {
                throw new URISyntaxException(text, "write the / in its password as %2F");
            }
            return new URI(text.replace(" ", "%20"));
        } catch (URISyntaxException e) {
            throw LaunchException.notBuilt(
                    "cannot download Maven from %s: %s. Correct that address in %s, or in MVNW_REPOURL"
                            .formatted(
                                    Download.withoutLogin(text),
                                    e.getReason(),
                                    MavenSettings.file(machine)));
        }
    }

    // Each of the wrapper's two scripts names the directory by its own hash of the address.
    private Path home(String address) {
        String name = address.substring(address.lastIndexOf('/') + 1).replace("-bin.zip", "");
        String hash =
                machine.isWindows()
                        ? sha256(address.getBytes(UTF_8))
                        : Integer.toHexString(address.hashCode());
        return machine.variable("MAVEN_USER_HOME")
                .map(Path::of)
                .orElse(machine.home().resolve(".m2"))
                .resolve("wrapper/dists", name, hash);
    }

    // The checksum has been verified, so the archive's paths are trusted. It has one top directory.
    private static void unpack(byte[] archive, Path home) throws IOException {
        Path temp = Files.createDirectories(HeldFiles.tempPathBeside(home));
        try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(archive))) {
            Path unpacked = temp.resolve("maven");
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                String name = entry.getName().substring(entry.getName().indexOf('/') + 1);
                if (!entry.isDirectory()) {
                    Path file = unpacked.resolve(name);
                    Files.createDirectories(file.resolveSibling(""));
                    Files.copy(zip, file);
                    if (name.startsWith("bin/") && !file.toFile().setExecutable(true, false)) {
                        throw new IOException("cannot make " + file + " executable");
                    }
                }
            }
            HeldFiles.rename(unpacked, home);
        } catch (IOException failure) {
            if (!Files.isDirectory(home)) { // another checkout may have been quicker
                throw failure;
            }
        } finally {
            HeldFiles.deleteTree(temp);
        }
    }

    private static String sha256(byte[] bytes) {
        return digest("SHA-256", bytes);
    }

    /// A checksum as Maven's repositories write it.
    static String digest(String algorithm, byte[] bytes) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance(algorithm).digest(bytes));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has " + algorithm, e);
        }
    }
}
