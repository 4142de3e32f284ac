package proglog.grpc;

import io.grpc.Context;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import proglog.Appender;
import proglog.Batch;
import proglog.Bytes;
import proglog.CommitLog;
import proglog.Deadline;
import proglog.OffsetRange;
import proglog.v1.ProduceRequest;
import proglog.v1.ProduceResponse;

/// Serves one `ProduceStream`: appends the requests in order and sends a response for each.
///
/// The stream has two virtual threads: one begins appends, and the other waits for them and sends
/// the responses. Requests that arrive while the log is busy are merged into one append.
/// Backpressure bounds the memory: the client may not send while the queue is full, and nothing is
/// appended while the client reads no responses. A request that finds the stream idle may bypass
/// both threads; see [DirectAppends].
final class ProduceStream implements StreamObserver<ProduceRequest> {

    private final CommitLog log;
    private final ServerCallStreamObserver<ProduceResponse> answers;
    private final Deadline deadline = LogService.deadline();
    private final RequestQueue queue = new RequestQueue();
    private final InFlightAppends inFlight = new InFlightAppends();
    private final DirectAppends direct;
    private final Thread producing;
    private final Thread answering;

    private ProduceStream(CommitLog log, ServerCallStreamObserver<ProduceResponse> answers) {
        this.log = log;
        this.answers = answers;
        this.direct = new DirectAppends(answers, deadline, this::stop);
        Context call = Context.current();
        this.producing = Thread.ofVirtual().name("produce").unstarted(call.wrap(this::produce));
        this.answering = Thread.ofVirtual().name("answer").unstarted(call.wrap(this::answerAll));
    }

    static ProduceStream start(CommitLog log, ServerCallStreamObserver<ProduceResponse> answers) {
        ProduceStream stream = new ProduceStream(log, answers);
        answers.disableAutoRequest();
        answers.setOnReadyHandler(() -> LockSupport.unpark(stream.answering));
        answers.setOnCancelHandler(stream::stop);
        answers.setOnCloseHandler(stream::stop); // closed by an interceptor, say when draining
        stream.permit(stream.queue.open());
        stream.producing.start();
        stream.answering.start();
        return stream;
    }

    private void stop() {
        producing.interrupt();
        answering.interrupt();
    }

    @Override
    public void onNext(ProduceRequest request) {
        try {
            Batch batch = Wire.batch(request);
            permit(queue.isOpen() && direct.begin(batch) ? queue.passBy(batch) : queue.add(batch));
        } catch (IllegalArgumentException invalid) {
            queue.end(invalid); // fails in its turn, after the requests before it
        }
    }

    @Override
    public void onCompleted() {
        queue.end();
    }

    @Override
    public void onError(Throwable cancelled) {
        stop();
    }

    private void permit(int requests) {
        if (requests > 0) {
            answers.request(requests);
        }
    }

    // This is the thread's entry point, so it handles every failure.
    private void produce() {
        try {
            Appender appender = log.appender();
            direct.use(appender);
            for (List<Batch> group = take(); !group.isEmpty(); group = take()) {
                begin(appender, group);
            }
            inFlight.end();
        } catch (InterruptedException _) {
            // The call has ended.
        } catch (RuntimeException failure) {
            inFlight.end(failure); // fails in its turn, after the appends before it
        } catch (Error failure) {
            inFlight.end(new IllegalStateException(failure));
        }
    }

    private List<Batch> take() throws InterruptedException {
        inFlight.awaitRoom(); // requests that arrive meanwhile join the next group
        RequestQueue.Taken taken = queue.take();
        permit(taken.permits());
        return taken.group();
    }

    private void begin(Appender appender, List<Batch> group) {
        List<Bytes> values = new ArrayList<>();
        group.forEach(batch -> values.addAll(batch.values()));
        Batch joined = new Batch(values, group.getFirst().sequence());
        try {
            inFlight.add(new InFlightAppends.Group(group, appender.begin(joined, deadline)));
        } catch (IllegalArgumentException invalid) {
            if (group.size() == 1) {
                throw invalid;
            }
            // One batch is invalid; those before it must still be appended.
            group.forEach(batch -> begin(appender, List.of(batch)));
        }
    }

    // This is the thread's entry point, so it handles every failure.
    private void answerAll() {
        try {
            for (var next = next(); next.isPresent(); next = next()) {
                answer(next.get());
                direct.dequeued(next.get().batches().size());
            }
            answers.onCompleted();
        } catch (InterruptedException _) {
            // The call has ended.
        } catch (RuntimeException | Error failure) {
            producing.interrupt();
            FailureTranslation.end(answers, failure);
        }
    }

    private Optional<InFlightAppends.Group> next() throws InterruptedException {
        try {
            Optional<InFlightAppends.Group> next = inFlight.next();
            direct.awaitAnswer(); // also before the end is told
            return next;
        } catch (RuntimeException failure) {
            direct.awaitAnswer();
            throw failure;
        }
    }

    private void answer(InFlightAppends.Group group) throws InterruptedException {
        OffsetRange offsets = group.append().await();
        awaitClient();
        long first = offsets.first();
        for (Batch batch : group.batches()) {
            answers.onNext(Wire.response(new OffsetRange(first, first + batch.size())));
            first += batch.size();
        }
    }

    private void awaitClient() throws InterruptedException {
        while (!answers.isReady()) {
            LockSupport.park(this);
            if (Thread.interrupted() || answers.isCancelled()) {
                throw new InterruptedException();
            }
        }
    }
}
