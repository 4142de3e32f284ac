package proglog.course.grpc;

import io.grpc.BindableService;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Stream;
import proglog.Deadline;
import proglog.course.ListLog;
import proglog.course.Log;
import proglog.course.Steps;
import proglog.course.Story;
import proglog.v1.ProduceRequest;

/// The reader's service on a [WatchedLog], a channel to it, and the steps of the story so far. For
/// one thread only.
///
/// The transport is gRPC's in-process one. It has no buffer: a stream is ready exactly while the
/// client has asked for a response, so flow control does not depend on the sizes of windows.
final class Scene extends Steps implements AutoCloseable {

    static final Duration LIMIT = Duration.ofSeconds(5);

    /// More streams than a pool of threads serves, even one that grows with the processors.
    static final int MANY = 300 + 4 * Runtime.getRuntime().availableProcessors();

    final WatchedLog log;
    final ServerWatch watch;
    final String servicePackage;
    private final Server server;
    private final ManagedChannel channel;
    private int produceRequests;

    private Scene(
            WatchedLog log,
            ServerWatch watch,
            String servicePackage,
            Server server,
            ManagedChannel channel) {
        this.log = log;
        this.watch = watch;
        this.servicePackage = servicePackage;
        this.server = server;
        this.channel = channel;
    }

    static Scene start(Function<Log, BindableService> factory) throws IOException {
        WatchedLog log = new WatchedLog();
        ServerWatch watch = new ServerWatch();
        BindableService service = factory.apply(log);
        String name = InProcessServerBuilder.generateName();
        Server server =
                InProcessServerBuilder.forName(name)
                        .executor(Thread::startVirtualThread)
                        .addService(service)
                        .intercept(watch)
                        .build()
                        .start();
        ManagedChannel channel = InProcessChannelBuilder.forName(name).directExecutor().build();
        return new Scene(log, watch, service.getClass().getPackageName(), server, channel);
    }

    /// Begins a call, which has asked for no response yet.
    <Q, A> Call<Q, A> open(MethodDescriptor<Q, A> method) {
        return Call.start(this, method, channel.newCall(method, CallOptions.DEFAULT));
    }

    /// Makes a call with one request, and asks for all of its responses.
    <Q, A> Call<Q, A> call(MethodDescriptor<Q, A> method, Q request) {
        return open(method).askForAll().send(request).finish();
    }

    void noteRequest(Object request) {
        produceRequests += request instanceof ProduceRequest ? 1 : 0;
    }

    /// Holds at every moment of every check.
    void requireOneAppendForARequest() {
        if (log.appends() > produceRequests) {
            throw story(
                    "The service has called log.append %s times, and the number of requests is %s."
                            .formatted(log.appends(), produceRequests),
                    "Append a request's values with one call, or another producer's records can"
                        + " come between them. Do not retry it: an append that has thrown may be"
                        + " stored.");
        }
    }

    /// Fails if the service has read the log too often for so many records.
    void requireFewReads(int records) {
        long reads = log.reads();
        if (reads > 2L * records + 2) { // it may look beyond the end before it waits
            throw story(
                    "To send %s records, the service has called log.read %s times."
                            .formatted(records, reads),
                    "Each read goes to the disk. Read a record once, and go on from the next"
                            + " offset.");
        }
    }

    /// Makes the empty log a long one, and returns its end.
    long lengthen() {
        log.beginAt(ListLog.FAR);
        step("the log ends at offset " + ListLog.FAR);
        return ListLog.FAR;
    }

    /// Adds records to the log, as another producer would.
    void fill(String... values) {
        log.add(values);
        step("the log got the records " + Messages.quoted(List.of(values)));
    }

    void expectStored(String advice, String... values) {
        if (!log.values().equals(List.of(values))) {
            step("the log holds " + Messages.quoted(log.values()));
            throw story("The log should hold " + Messages.quoted(List.of(values)) + ".", advice);
        }
    }

    /// Waits until `condition` holds; false if `limit` passes first.
    boolean within(Duration limit, BooleanSupplier condition) {
        return Deadline.after(limit).poll(Duration.ofMillis(1), condition);
    }

    /// An exception that left the service or ended one of its threads.
    private Optional<Throwable> thrown() {
        return Stream.concat(watch.thrown.stream(), log.uncaught.stream()).findFirst();
    }

    Story story(String broken, String advice) {
        thrown().ifPresent(failure -> step("the service threw " + failure));
        var cause = thrown().or(() -> watch.causes.stream().reduce((_, last) -> last));
        return story(broken, advice, cause.orElse(null));
    }

    @Override
    public void close() {
        channel.shutdownNow();
        server.shutdownNow();
        log.close();
        log.readers().forEach(Thread::interrupt);
    }
}
