package proglog.kafka.network;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.background.BackgroundThread;
import proglog.kafka.network.Accounts.Session;
import proglog.kafka.protocol.Reauthorization;
import proglog.text.FailureText;
import proglog.text.VisibleText;
import proglog.topics.v1.Registry;

/// The users in force, and the connections that have logged in. A connection lasts only while its
/// user has a password with the same id. Thread-safe.
///
/// The users file may appear at any time. From then on it is treated as the ACL is: if it becomes
/// invalid or vanishes, the old contents stay in force.
public final class Users implements AutoCloseable {

    private static final Logger logger = LoggerFactory.getLogger(Users.class);
    private static final Duration PERIOD = Duration.ofSeconds(1);

    private final Path file;
    // This is a platform thread, because a busy node could starve a virtual one.
    private final BackgroundThread thread =
            new BackgroundThread(Thread.ofPlatform().daemon().name("reload users"), this::poll);
    private final Map<Client, Session> sessions = new HashMap<>(); // guarded by itself
    private volatile @Nullable UsersFile current; // written under this
    private volatile Registry ofFile = Registry.getDefaultInstance(); // the same
    private final Supplier<Optional<Registry>> stored;
    private volatile @Nullable Merged merged; // a cache
    private @Nullable String text; // of current; guarded by this
    private volatile String problem = ""; // of the last check; written under this

    private record Merged(Registry file, long revision, Accounts accounts) {}

    private Users(Path file, Supplier<Optional<Registry>> stored) {
        this.stored = stored;
        this.file = file;
    }

    /// The users of a cluster that stores none.
    static Users open(Path file) throws IOException {
        return open(file, () -> Optional.of(Registry.getDefaultInstance()));
    }

    /// Reads `file` if it exists, and again every second. Fails if the file is invalid.
    ///
    /// @param stored empty until the node has loaded the stored users
    static Users open(Path file, Supplier<Optional<Registry>> stored) throws IOException {
        Users users = new Users(file, stored);
        users.load();
        users.thread.start();
        return users;
    }

    /// Empty until there has been a valid file.
    public Optional<UsersFile> current() {
        return Optional.ofNullable(current);
    }

    Registry ofFile() {
        return ofFile;
    }

    /// Empty until the node has loaded the stored users, any of which may hide one of the file.
    @SuppressWarnings("ReferenceEquality") // each version of the file is one object
    Optional<Accounts> accounts() {
        return stored.get()
                .map(all -> {
                    Registry own = ofFile;
                    Merged last = merged;
                    if (last == null
                            || last.file() != own
                            || last.revision() != all.getRevision()) {
                        last = new Merged(own, all.getRevision(), new Accounts(own, all));
                        merged = last;
                    }
                    return last.accounts();
                });
    }

    /// Whether the users in force matched the file at the last check.
    public boolean isNewest() {
        return problem.isEmpty();
    }

    /// Notes that `client` has logged in. Returns false instead if its user has been changed or
    /// deleted during the log-in.
    boolean admit(Client client, Session session) {
        synchronized (sessions) {
            if (!accounts().orElseThrow().isValid(session)) {
                return false;
            }
            client.identify(session.user());
            sessions.put(client, session);
        }
        client.channel()
                .attr(Reauthorization.LOG_IN)
                .set(() -> accounts().orElseThrow().isValid(session));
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

    /// Looks for a change of the file now, and ends the connections whose password is gone.
    synchronized void check() {
        try {
            load();
            problem = "";
        } catch (IOException | RuntimeException | Error failure) { // the polling must go on
            String reason = VisibleText.brief(FailureText.of(failure));
            if (!reason.equals(problem)) {
                logger.warn(
                        "{} changed but is invalid; the old contents stay in force: {}",
                        file,
                        reason);
            }
            problem = reason;
        }
        enforce();
    }

    private synchronized void load() throws IOException {
        try {
            String found = UsersFile.load(file);
            if (!found.equals(text)) {
                UsersFile users = UsersFile.parse(file, found);
                ofFile = users.registry();
                enforce();
                current = users;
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

    private void enforce() {
        synchronized (sessions) {
            if (sessions.isEmpty()) {
                return;
            }
            Accounts now = accounts().orElseThrow();
            Map.copyOf(sessions)
                    .forEach((client, session) -> {
                        if (!now.has(session.user())) {
                            client.cutOff("the user was deleted");
                        } else if (!now.isValid(session)) {
                            client.cutOff("the user's password was changed");
                        }
                    });
        }
    }

    /// Stops checking the file.
    @Override
    public void close() {
        thread.close();
    }
}
