package proglog.loadbalance;

import io.grpc.ChannelCredentials;
import io.grpc.ClientInterceptors;
import io.grpc.ManagedChannel;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import proglog.CommitLog;
import proglog.grpc.RemoteLog;
import proglog.security.MutualTls;

/// A client of a cluster. It finds the leader, and fails over when a server is lost. Thread-safe.
///
/// A client is bound to the log that it used first. After the cluster was restored from a backup or
/// recreated, the client's calls fail with a [proglog.grpc.LogReplacedException].
///
/// ```java
/// try (var proglog = Proglog.connect("proglog:///127.0.0.1:8400,127.0.0.1:8410", tls)) {
///     long offset = proglog.log().append(Bytes.utf8("hello"));
///     proglog.producer().send(Bytes.utf8("world"));
/// }
/// ```
public final class Proglog implements AutoCloseable {

    /// The timeout of a call, including all retries.
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    /// The timeout of one attempt without a deadline of its own.
    private static final Duration TRY = Duration.ofSeconds(5);

    private final ManagedChannel channel;
    private final RandomGenerator random;
    private final ClientListener listener;
    private final RemoteLog remote;
    private final Attempts attempts;
    private final RetryingLog log;
    private final PositionsClient positions;
    private final Logs logs;
    private final SeenOffsets seen;
    private final Set<Producer> producers = ConcurrentHashMap.newKeySet();
    private volatile boolean isClosing; // only ever becomes true

    private Proglog(
            ManagedChannel channel,
            SeenOffsets seen,
            RandomGenerator random,
            ClientListener listener) {
        this.seen = seen;
        this.channel = channel;
        this.listener = listener;
        this.random = random;
        this.remote =
                new RemoteLog(ClientInterceptors.intercept(channel, new DefaultDeadline(TRY)));
        this.attempts = new Attempts(PATIENCE);
        this.log =
                new RetryingLog(
                        remote,
                        attempts,
                        // With an equal id, another client's append would pass for a retry.
                        new Sequences(() -> random.nextLong(1, Long.MAX_VALUE)),
                        seen,
                        this::producer,
                        System::nanoTime);
        this.positions = new PositionsClient(channel, attempts);
        this.logs =
                new Logs(
                        channel,
                        new LogCalls(attempts, random),
                        named -> new Proglog(named, named.seen(), random, listener));
    }

    /// Connects to the cluster at `target`, such as `proglog:///host:port,host:port`; one reachable
    /// server is enough. The client presents the certificate of `tls`, and uses `tls` to verify the
    /// servers.
    public static Proglog connect(String target, MutualTls tls) {
        return connect(target, tls.client());
    }

    /// Connects with other credentials. Returns at once; calls wait for the connection.
    public static Proglog connect(String target, ChannelCredentials credentials) {
        return connect(target, credentials, SendResults.NO_LISTENER);
    }

    /// Connects with a listener for metrics.
    public static Proglog connect(
            String target, ChannelCredentials credentials, ClientListener listener) {
        ManagedChannel channel =
                BalancedChannel.builder(target, credentials)
                        .disableRetry() // Attempts decides which calls are retried
                        .intercept(new KnownLog(), new Detour.Attaching())
                        .executor(
                                Executors.newThreadPerTaskExecutor(
                                        Thread.ofVirtual().name("proglog-", 0).factory()))
                        .build();
        return new Proglog(channel, new SeenOffsets(), new SecureRandom(), listener);
    }

    /// The channel, which routes each call to a server that can serve it.
    public ManagedChannel channel() {
        return channel;
    }

    /// The cluster's default log. Failed calls are retried for 30 seconds, or until their deadline.
    public CommitLog log() {
        return log;
    }

    /// The log called `name`. Throws an `IllegalArgumentException` if the cluster has none.
    public NamedLog log(String name) {
        return logs.open(name);
    }

    /// Creates and deletes partitions.
    public Logs logs() {
        return logs;
    }

    /// All partitions of the topic `name`. Throws an `IllegalArgumentException` if there is none.
    public Topic topic(String name) {
        return new Topic(name, logs, attempts);
    }

    /// A producer with the default settings; the caller closes it.
    public Producer producer() {
        return producer(ProducerConfig.defaults());
    }

    /// A producer; the caller closes it.
    public Producer producer(ProducerConfig config) {
        Producer producer = Producer.start(channel, config, random, seen, listener);
        producers.removeIf(Producer::hasEnded);
        producers.add(producer);
        if (isClosing) {
            producer.close();
        }
        return producer;
    }

    /// A consumer that starts at `offset`; the caller closes it.
    public Consumer consumer(long offset) {
        return consumer(offset, Optional.empty(), Duration.ZERO);
    }

    /// A consumer that starts at the offset that this name committed last, or at the first record
    /// of the log; the caller closes it.
    public Consumer consumer(String name) {
        long offset = positions.find(name).orElseGet(() -> log.offsets().first());
        return consumer(offset, Optional.of(name), Duration.ZERO);
    }

    Consumer consumer(long offset, Optional<String> name, Duration slack) {
        var streams = new ConsumerStreams(remote, ConsumerStreams.REFUSAL_PATIENCE, slack);
        return new Consumer(
                new ResumingCursor(streams::open, attempts, offset),
                streams::beforeStart,
                name,
                positions,
                seen,
                listener);
    }

    void release() {
        log.release();
    }

    /// Closes the client's producers, which deliver their values first, and then the log and the
    /// channel. Several threads may call this at once; each returns when all sends have completed.
    @Override
    public void close() {
        isClosing = true;
        producers.forEach(Producer::close);
        logs.close();
        log.close();
        channel.shutdownNow();
        try {
            channel.awaitTermination(5, TimeUnit.SECONDS);
        } catch (InterruptedException interrupt) {
            Thread.currentThread().interrupt();
        }
    }
}
