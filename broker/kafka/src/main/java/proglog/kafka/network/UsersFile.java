package proglog.kafka.network;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import proglog.topics.access.StoredAccess;
import proglog.topics.v1.Registry;

/// The contents of a users file: who may log in on Kafka's port, and the salted hashes of their
/// passwords. Immutable.
///
/// ```text
/// # a comment
/// secret=<64 hexadecimal digits>
/// <name> <credential for SCRAM-SHA-256> <credential for SCRAM-SHA-512>
/// ```
///
/// The secret yields the salts of users who do not exist. It is in the file so that those salts are
/// the same on all nodes and after every change, as real salts are.
public final class UsersFile {

    /// The file's name in the directory of the ACL's policy, unless a setting names another file.
    public static final String NAME = "users.scram";

    /// The limit of a password in UTF-8.
    public static final int PASSWORD_BYTES = 512;

    private static final int MAX_BYTES = 16 << 20;
    private static final int SECRET_BYTES = 32;
    private static final String SECRET = "secret=";
    private static final String HEADING =
            "# Salted hashes of passwords. Keep this file private, and edit it with proglog user.";

    private final String secret;
    private final SortedMap<String, User> users;
    private final List<String> lines; // with the comments, in the order of the file

    private UsersFile(String secret, SortedMap<String, User> users, List<String> lines) {
        this.secret = secret;
        this.users = users;
        this.lines = lines;
    }

    /// New contents, without users.
    public static UsersFile create() {
        String secret = HexFormat.of().formatHex(random(SECRET_BYTES));
        return new UsersFile(secret, new TreeMap<>(), List.of(HEADING, SECRET + secret));
    }

    private static byte[] random(int length) {
        byte[] bytes = new byte[length];
        new SecureRandom().nextBytes(bytes);
        return bytes;
    }

    /// Reads `file`. If it is invalid, the `IOException` names the line but does not quote it.
    public static UsersFile read(Path file) throws IOException {
        return parse(file, load(file));
    }

    static String load(Path file) throws IOException {
        if (Files.isDirectory(file)) {
            throw new IOException(file + " is a directory");
        }
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(MAX_BYTES + 1);
            if (bytes.length > MAX_BYTES) {
                throw new IOException("%s is over %s bytes".formatted(file, MAX_BYTES));
            }
            return new String(bytes, UTF_8);
        }
    }

    static UsersFile parse(Path file, String text) throws IOException {
        String secret = "";
        SortedMap<String, User> users = new TreeMap<>();
        List<String> lines = text.replace("\uFEFF", "").lines().map(String::strip).toList();
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i);
            if (secret.isEmpty() && line.matches(SECRET + "\\p{XDigit}{64}")) {
                secret = line.substring(SECRET.length());
            } else if (!line.isEmpty() && !line.startsWith("#")) {
                List<String> fields = List.of(line.split("\\s+"));
                User user = new User(fields.getFirst(), fields.subList(1, fields.size()));
                if (!StoredAccess.isUserName(user.name()) || !user.isWellFormed()) {
                    throw new IOException(
                            "%s line %s is not a user as proglog user writes it"
                                    .formatted(file, i + 1));
                } else if (users.put(user.name(), user) != null) {
                    throw new IOException(
                            "%s line %s repeats the user %s".formatted(file, i + 1, user));
                }
            }
        }
        if (secret.isEmpty()) {
            throw new IOException(
                    "%s lacks the line %s; create the file with proglog user add"
                            .formatted(file, SECRET));
        }
        return new UsersFile(secret, users, lines);
    }

    /// Throws an `IllegalArgumentException` unless a user may have this name.
    public static void requireName(String name) {
        StoredAccess.requireUserName(name);
    }

    /// The names of the users, sorted.
    public List<String> names() {
        return List.copyOf(users.keySet());
    }

    /// These contents with a new user, or a user's new password. Throws an
    /// `IllegalArgumentException` if the name or the password is not allowed.
    public UsersFile with(String name, String password) {
        requireName(name);
        if (password.isEmpty()
                || password.getBytes(UTF_8).length > PASSWORD_BYTES
                || password.chars().anyMatch(Character::isISOControl)) {
            throw new IllegalArgumentException(
                    "a password is one line of 1 to %s bytes, without control characters"
                            .formatted(PASSWORD_BYTES));
        }
        if (find(name).filter(user -> user.hasPassword(password)).isPresent()) {
            return this; // a new salt would end the user's connections
        }
        // A salt is a hash, as a decoy's is, so that both have the same length.
        User user = User.withPassword(name, password, scram -> scram.hash(random(SECRET_BYTES)));
        SortedMap<String, User> changed = new TreeMap<>(users);
        List<String> edited = new ArrayList<>(lines);
        if (changed.put(name, user) == null) {
            edited.add(lineOf(user));
        } else {
            edited.replaceAll(line -> isLineOf(name, line) ? lineOf(user) : line);
        }
        return new UsersFile(secret, changed, edited);
    }

    /// These contents without the user `name`.
    public UsersFile without(String name) {
        SortedMap<String, User> changed = new TreeMap<>(users);
        changed.remove(name);
        return new UsersFile(
                secret, changed, lines.stream().filter(line -> !isLineOf(name, line)).toList());
    }

    private static String lineOf(User user) {
        return user.name() + " " + String.join(" ", user.credentials());
    }

    private boolean isLineOf(String name, String line) {
        return users.containsKey(name) && line.split("\\s", 2)[0].equals(name);
    }

    Optional<User> find(String name) {
        return Optional.ofNullable(users.get(name));
    }

    /// The users and the secret, in the form that the cluster stores.
    Registry registry() {
        Registry.Builder all = Registry.newBuilder().setSecret(secret);
        users.forEach((name, user) -> all.putUsers(name, user.entry()));
        return all.build();
    }

    /// The text of the file, with its comments.
    public String text() {
        return String.join("\n", lines) + "\n";
    }

    /// 32 bits of a hash of the contents, by which a node reports the version that it uses.
    /// Comments and the order of the users do not count.
    public long checksum() {
        StringBuilder text = new StringBuilder(HEADING + "\n" + SECRET + secret + "\n");
        users.values().forEach(user -> text.append(lineOf(user)).append('\n'));
        byte[] bytes = text.toString().getBytes(UTF_8);
        byte[] hash = User.hash(ScramMechanism.SCRAM_SHA_256, scram -> scram.hash(bytes));
        return Integer.toUnsignedLong(ByteBuffer.wrap(hash).getInt());
    }
}
