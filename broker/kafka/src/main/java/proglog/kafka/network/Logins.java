package proglog.kafka.network;

import io.netty.util.concurrent.DefaultThreadFactory;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.metrics.Meter;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.LoggerFactory;
import proglog.HostPort;
import proglog.grpc.Parts;
import proglog.kafka.protocol.Limits;
import proglog.limits.LogThrottle;
import proglog.topics.access.StoredAccess;

/// What the log-ins of a port share: the users, the threads that hash passwords, the hosts that may
/// be guessing, the audit log and the metrics. Thread-safe.
public final class Logins {

    private static final AttributeKey<String> RESULT = AttributeKey.stringKey("proglog.result");

    private final Users users;
    private final Executor hashing;
    private final LogThrottle audit;
    // The tasks of each host that has a turn in the executor. Guarded by itself.
    private final Map<InetAddress, SequencedMap<Client, Runnable>> waiting = new HashMap<>();
    private final LongSupplier nanoTime;
    // The time of each host's last wrong password, oldest first. Guarded by itself.
    private final SequencedMap<InetAddress, Long> suspects = new LinkedHashMap<>();
    private final LongAdder succeeded = new LongAdder();
    private final LongAdder failed = new LongAdder();

    Logins(Users users, Executor hashing, Consumer<String> audit, LongSupplier nanoTime) {
        this.users = users;
        this.hashing = hashing;
        this.audit = new LogThrottle(audit);
        this.nanoTime = nanoTime;
    }

    /// Serves the `stored` users and those in `file`, which may appear later, until `parts` are
    /// closed.
    public static Logins open(Path file, StoredAccess stored, Meter meter, Parts parts)
            throws IOException {
        Logins logins =
                new Logins(
                        parts.add(Users.open(file, stored::known), Users::close),
                        parts.add(
                                Executors.newFixedThreadPool(
                                        Limits.HASHING_THREADS,
                                        new DefaultThreadFactory("kafka-password", true)),
                                ExecutorService::shutdownNow),
                        LoggerFactory.getLogger("proglog.audit")::info,
                        System::nanoTime);
        stored.useUsersFile(logins.users::ofFile);
        logins.show(meter, parts);
        return logins;
    }

    private void show(Meter meter, Parts parts) {
        parts.add(
                meter.counterBuilder("proglog.kafka.logins")
                        .setUnit("{login}")
                        .setDescription("Log-ins with a password")
                        .buildWithCallback(counter -> {
                            if (areEnabled() || failed.sum() > 0) {
                                counter.record(succeeded.sum(), Attributes.of(RESULT, "success"));
                                counter.record(failed.sum(), Attributes.of(RESULT, "failure"));
                            }
                        }),
                counter -> counter.close());
        parts.add(
                meter.gaugeBuilder("proglog.kafka.users.checksum")
                        .ofLongs()
                        .setUnit("{checksum}")
                        .setDescription("The checksum of the users file in force")
                        .buildWithCallback(gauge ->
                                users.current().ifPresent(file -> gauge.record(file.checksum()))),
                gauge -> gauge.close());
    }

    /// Whether there is a users file, or the cluster has stored a user. Once true, it stays true.
    boolean areEnabled() {
        return users.current().isPresent()
                || users.accounts().filter(Accounts::areEnabled).isPresent();
    }

    /// Whether passwords are enabled, or the node cannot know yet.
    public boolean mayBeEnabled() {
        return !areLoaded() || areEnabled();
    }

    /// Whether the node knows the stored users. Once true, it stays true.
    boolean areLoaded() {
        return users.accounts().isPresent();
    }

    public long failures() {
        return failed.sum();
    }

    public Users users() {
        return users;
    }

    /// Runs `work` on a hashing thread, unless the client's connection closes first. Hosts take
    /// turns: each has one task at most in the executor.
    void hash(Client client, Runnable work) {
        InetAddress host = client.peer().getAddress();
        boolean hasTurn;
        synchronized (waiting) {
            hasTurn = waiting.containsKey(host);
            waiting.computeIfAbsent(host, _ -> new LinkedHashMap<>()).put(client, work);
        }
        client.channel().closeFuture().addListener(_ -> withdraw(host, client));
        if (!hasTurn) {
            queueTurn(host);
        }
    }

    private void withdraw(InetAddress host, Client client) {
        synchronized (waiting) {
            Optional.ofNullable(waiting.get(host)).ifPresent(tasks -> tasks.remove(client));
        }
    }

    private void queueTurn(InetAddress host) {
        var _ =
                CompletableFuture.runAsync(() -> nextTask(host).ifPresent(Runnable::run), hashing)
                        .whenComplete((_, _) -> endTurn(host));
    }

    private Optional<Runnable> nextTask(InetAddress host) {
        synchronized (waiting) {
            return Optional.ofNullable(waiting.get(host))
                    .map(SequencedMap::pollFirstEntry)
                    .map(Map.Entry::getValue);
        }
    }

    private void endTurn(InetAddress host) {
        boolean isDone;
        synchronized (waiting) {
            isDone = waiting.remove(host, Map.of());
        }
        if (!isDone) {
            queueTurn(host);
        }
    }

    /// Notes that `host` may be guessing passwords.
    void suspect(InetAddress host) {
        synchronized (suspects) {
            suspects.putLast(host, nanoTime.getAsLong());
            if (suspects.size() > Limits.SUSPECTED_HOSTS) {
                suspects.pollFirstEntry();
            }
        }
    }

    boolean isSuspected(InetAddress host) {
        synchronized (suspects) {
            Long since = suspects.get(host);
            return since != null && nanoTime.getAsLong() - since < Limits.SUSPICION.toNanos();
        }
    }

    /// Completes a log-in, unless its user has been changed or deleted meanwhile.
    boolean admit(Client client, Accounts.Session session) {
        boolean isAdmitted = users.admit(client, session);
        succeeded.add(isAdmitted ? 1 : 0);
        return isAdmitted;
    }

    /// Counts and audits a failure. Its lines are throttled for each host, user and reason.
    void failed(Client client, SaslExchange.Failure failure) {
        failed.increment();
        String what =
                "unauthenticated %sreason=\"%s\" method=\"kafka\""
                        .formatted(
                                failure.user().map("subject=\"%s\" "::formatted).orElse(""),
                                failure.reason());
        audit.log(
                what + client.peer().getAddress(),
                () -> what + " peer=" + HostPort.of(client.peer()));
    }
}
