package proglog.kafka;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.BackgroundThread;
import proglog.FailureText;
import proglog.security.LogText;

/// The users file in force, and the connections that have logged in. A connection lasts only while
/// the file has its user with the same password. Thread-safe.
///
/// The file may appear at any time. From then on it is treated as the ACL is: if it becomes invalid
/// or vanishes, the old contents stay in force.
final class Users implements AutoCloseable {

    private static final Logger logger = LoggerFactory.getLogger(Users.class);
    private static final Duration PERIOD = Duration.ofSeconds(1);

    private final Path file;
    // This is a platform thread, because a busy node could starve a virtual one.
    private final BackgroundThread thread =
            new BackgroundThread(Thread.ofPlatform().daemon().name("reload users"), this::poll);
    private final Map<Client, User> sessions = new HashMap<>(); // guarded by itself
    private volatile @Nullable UsersFile current; // written under the lock of sessions
    private @Nullable String text; // of current; guarded by this
    private volatile String problem = ""; // of the last check; written under this

    private Users(Path file) {
        this.file = file;
    }

    /// Reads `file` if it exists, and again every second. Fails if the file is invalid.
    static Users open(Path file) throws IOException {
        Users users = new Users(file);
        users.load();
        users.thread.start();
        return users;
    }

    /// Empty until there has been a valid file.
    Optional<UsersFile> current() {
        return Optional.ofNullable(current);
    }

    /// Whether the users in force matched the file at the last check.
    boolean isNewest() {
        return problem.isEmpty();
    }

    /// Notes that `client` has logged in as `user`. Returns false instead if that user has been
    /// changed or deleted during the log-in.
    boolean admit(Client client, User user) {
        synchronized (sessions) {
            if (!current().flatMap(users -> users.find(user.name())).equals(Optional.of(user))) {
                return false;
            }
            client.identify(user.name());
            sessions.put(client, user);
        }
        client.channel().closeFuture().addListener(_ -> evict(client));
        return true;
    }

    private void evict(Client client) {
        synchronized (sessions) {
            sessions.remove(client);
        }
    }

    private void poll() throws InterruptedException {
        while (true) {
            Thread.sleep(PERIOD);
            check();
        }
    }

    /// Looks for a change of the file now.
    synchronized void check() {
        try {
            load();
            problem = "";
        } catch (IOException | RuntimeException | Error failure) { // the polling must go on
            String reason = LogText.of(FailureText.of(failure));
            if (!reason.equals(problem)) {
                logger.warn(
                        "{} changed but is invalid; the old contents stay in force: {}",
                        file,
                        reason);
            }
            problem = reason;
        }
    }

    private synchronized void load() throws IOException {
        try {
            String found = UsersFile.load(file);
            if (!found.equals(text)) {
                UsersFile users = UsersFile.parse(file, found);
                enforce(users);
                logger.info(
                        "{} {}is in force; users: {}",
                        file,
                        text == null ? "" : "changed and ",
                        users.names().size());
                text = found;
            }
        } catch (NoSuchFileException missing) {
            if (current != null) {
                throw missing;
            }
        }
    }

    private void enforce(UsersFile users) {
        synchronized (sessions) {
            Map.copyOf(sessions)
                    .forEach((client, user) -> {
                        Optional<User> now = users.find(user.name());
                        if (now.isEmpty()) {
                            client.cutOff("the user was deleted");
                        } else if (!now.get().equals(user)) {
                            client.cutOff("the user's password was changed");
                        }
                    });
            current = users;
        }
    }

    /// Stops checking the file.
    @Override
    public void close() {
        thread.close();
    }
}
