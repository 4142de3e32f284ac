package proglog.consensus.jraft;

import com.alipay.sofa.jraft.error.InvokeTimeoutException;
import com.alipay.sofa.jraft.error.RemotingException;
import com.alipay.sofa.jraft.rpc.InvokeCallback;
import com.alipay.sofa.jraft.rpc.RpcRequests.InstallSnapshotRequest;
import com.google.protobuf.Message;
import io.grpc.CallOptions;
import io.grpc.MethodDescriptor;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.ClientResponseObserver;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import proglog.consensus.PeerChannel;

/// Sends calls to another node over one gRPC stream, in order. A call fails when it times out or
/// the stream breaks; the next call opens a new stream. For many threads.
///
/// Requests that the other node has not read yet stay in memory. JRaft limits their number, this
/// class their size. An answer can be delayed, which keeps JRaft from sending the next request.
final class RpcStream {

    private static final long MAX_BYTES_IN_FLIGHT = 48 * 1024 * 1024;
    private static final long NANOS_PER_BYTE = 1_000; // of a slow link: 1 MB/s

    private final PeerChannel channel;
    private final MethodDescriptor<RpcFrame, RpcFrame> method;
    private final Runnable onAnswer;
    private final ReentrantLock lock = new ReentrantLock();
    private final Map<Long, Call> calls = new ConcurrentHashMap<>();
    private final AtomicLong bytesInFlight = new AtomicLong();
    private long lastId; // guarded by lock
    private Optional<Answers> open = Optional.empty(); // guarded by lock

    private record Call(
            Answers stream,
            InvokeCallback callback,
            long deadline,
            long notBefore,
            int bytes,
            boolean hasEntries,
            boolean isSnapshot) {}

    /// @param onAnswer runs for each answer
    RpcStream(PeerChannel channel, MethodDescriptor<RpcFrame, RpcFrame> method, Runnable onAnswer) {
        this.channel = channel;
        this.method = method;
        this.onAnswer = onAnswer;
    }

    /// Sends `request`. `callback` gets the answer after `pauseNanos` at the earliest.
    ///
    /// The time-out begins when a slow link would have carried all requests in flight. Otherwise a
    /// large entry would be given up and sent again for ever.
    void send(Message request, InvokeCallback callback, long timeoutNanos, long pauseNanos) {
        long now = System.nanoTime();
        int bytes = request.getSerializedSize();
        lock.lock();
        try {
            if (!calls.isEmpty() && bytesInFlight.get() + bytes > MAX_BYTES_IN_FLIGHT) {
                CallResult.failed(new RemotingException("too many bytes are in flight"))
                        .passOn(callback);
                return;
            }
            Answers stream = stream();
            long transfer = NANOS_PER_BYTE * bytesInFlight.addAndGet(bytes);
            Call call =
                    new Call(
                            stream,
                            callback,
                            now + transfer + timeoutNanos,
                            now + pauseNanos,
                            bytes,
                            RpcFrame.hasEntries(request),
                            request instanceof InstallSnapshotRequest);
            long id = ++lastId;
            calls.put(id, call);
            stream.send(new RpcFrame(id, request));
        } finally {
            lock.unlock();
        }
    }

    private Answers stream() {
        Answers usable = open.filter(stream -> !stream.isBroken).orElseGet(this::openStream);
        open = Optional.of(usable);
        return usable;
    }

    private Answers openStream() {
        Answers answers = new Answers();
        // Answers need no thread of their own: they are small, or go to a callback's executor.
        var options = CallOptions.DEFAULT.withExecutor(Runnable::run);
        ClientCalls.asyncBidiStreamingCall(channel.newCall(method, options), answers);
        return answers;
    }

    /// How long a slow link takes for the requests in flight.
    long transferNanos() {
        return NANOS_PER_BYTE * bytesInFlight.get();
    }

    /// When the offer of a snapshot that is still in flight was sent.
    Optional<Long> snapshotSentNanos() {
        return calls.values().stream().filter(Call::isSnapshot).map(Call::notBefore).findAny();
    }

    boolean isIdle() {
        return calls.isEmpty();
    }

    /// Ends the calls that have timed out; returns whether there were any.
    boolean expire(long now) {
        boolean any = false;
        for (Map.Entry<Long, Call> entry : calls.entrySet()) {
            if (now - entry.getValue().deadline() >= 0) {
                any = true;
                end(
                        entry.getKey(),
                        CallResult.failed(new InvokeTimeoutException("no answer in time")));
            }
        }
        return any;
    }

    void cancel(String reason) {
        lock.lock();
        try {
            open.ifPresent(stream -> stream.fail(new RemotingException(reason)));
        } finally {
            lock.unlock();
        }
    }

    private static void whenDue(@Nullable Call call, Runnable end) {
        long pause = call == null ? 0 : call.notBefore() - System.nanoTime();
        if (pause > 0) {
            CompletableFuture.delayedExecutor(pause, TimeUnit.NANOSECONDS, Runnable::run)
                    .execute(end);
        } else {
            end.run();
        }
    }

    private void end(long id, CallResult result) {
        Call call = calls.remove(id);
        if (call == null) {
            return;
        }
        bytesInFlight.addAndGet(-call.bytes());
        // If no other call is in flight, JRaft has sent all entries. It only counts this answer,
        // which takes less time than to wake another thread.
        if (call.hasEntries() && result.isStored() && calls.isEmpty()) {
            result.pass(call.callback());
        } else {
            result.passOn(call.callback());
        }
    }

    private final class Answers implements ClientResponseObserver<RpcFrame, RpcFrame> {

        private volatile boolean isBroken; // set once
        private volatile Optional<ClientCallStreamObserver<RpcFrame>> requests = Optional.empty();

        @Override
        public void beforeStart(ClientCallStreamObserver<RpcFrame> requests) {
            this.requests = Optional.of(requests);
        }

        void send(RpcFrame frame) {
            try {
                requests.orElseThrow().onNext(frame);
            } catch (RuntimeException failure) { // closed or cancelled meanwhile
                fail(failure);
            }
            if (isBroken) {
                fail(new RemotingException("the stream has ended"));
            }
        }

        @Override
        public void onNext(RpcFrame answer) {
            onAnswer.run();
            long id = answer.id();
            whenDue(calls.get(id), () -> end(id, CallResult.answered(answer.message())));
        }

        @Override
        public void onError(Throwable failure) {
            fail(failure);
        }

        @Override
        public void onCompleted() {
            fail(new RemotingException("the other node has ended the stream"));
        }

        private void fail(Throwable failure) {
            isBroken = true;
            requests.ifPresent(observer -> observer.cancel("given up", failure));
            calls.forEach((id, call) -> {
                if (call.stream() == this) {
                    end(id, CallResult.failed(new RemotingException(failure)));
                }
            });
        }
    }
}
