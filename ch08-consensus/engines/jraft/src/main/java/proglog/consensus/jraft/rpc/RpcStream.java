package proglog.consensus.jraft.rpc;

import com.alipay.sofa.jraft.error.InvokeTimeoutException;
import com.alipay.sofa.jraft.error.RemotingException;
import com.alipay.sofa.jraft.rpc.InvokeCallback;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.ReadIndexResponse;
import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import proglog.consensus.PeerChannel;
import proglog.consensus.PeerLink;
import proglog.consensus.jraft.threads.GroupThreads;
import proglog.consensus.jraft.threads.Mailbox;

/// Sends calls to another node in order: entries over a link, the control requests of a shared
/// group over [ControlStreams], and both over a gRPC stream of their own while those are not open.
/// A call fails when it times out or its transport breaks. Thread-safe.
///
/// The first request on a link may overtake the last ones on the stream. The follower then rejects
/// it, as after any broken stream, and JRaft sends it again.
///
/// Requests that the other node has not read yet stay in memory. JRaft limits their number, this
/// class their size. A response can be delayed, which keeps JRaft from sending the next request.
final class RpcStream implements RpcTransport.Listener {

    private static final long MAX_BYTES_IN_FLIGHT = 48 * 1024 * 1024;
    private static final int SMALL_BYTES = 64 * 1024; // which other groups cannot keep out
    private static final long NANOS_PER_BYTE = 1_000; // of a slow network: 1 MB/s

    private final PeerChannel channel;
    private final MethodDescriptor<RpcFrame, RpcFrame> method;
    private final Runnable onResponse;
    private final Optional<Sharing> sharing;
    private final ReentrantLock lock = new ReentrantLock();
    private final Map<Long, Call> calls = new ConcurrentHashMap<>();
    private final AtomicLong ownBytes = new AtomicLong(); // in flight
    private final AtomicLong bytesInFlight; // with those of other groups on the same link
    // Guarded by lock. Random, for a response to another group may come on a shared link,
    // and with an equal id it would complete a call of this one.
    private long lastId = ThreadLocalRandom.current().nextLong();
    private volatile Optional<RpcTransport> stream = Optional.empty(); // written under lock
    private Optional<RpcTransport> control = Optional.empty(); // guarded by lock
    private volatile boolean isStreamSpare; // the last call did not need it; written under lock
    private volatile Optional<RpcTransport> link = Optional.empty(); // written by the link's thread
    private volatile Optional<Long> failingSince = Optional.empty(); // written by any thread

    private record Call(
            RpcTransport transport,
            InvokeCallback callback,
            OptionalLong heartbeatNanos,
            long deadline,
            long notBefore,
            int bytes,
            boolean isAppend,
            boolean hasEntries) {}

    /// The control stream of one of `JRaftGroups`, as in [ControlStreams#to].
    interface Sharing {
        Optional<RpcTransport> control(RpcTransport.Listener listener);
    }

    /// @param onResponse runs for each response
    /// @param sharing empty for the cluster's own group
    RpcStream(
            PeerChannel channel,
            MethodDescriptor<RpcFrame, RpcFrame> method,
            Runnable onResponse,
            Optional<Sharing> sharing) {
        this.sharing = sharing;
        this.channel = channel;
        this.method = method;
        this.onResponse = onResponse;
        this.bytesInFlight = method == RpcFrame.APPEND ? channel.entryBytes() : new AtomicLong();
    }

    /// Sends `request`. `callback` gets the response after `pauseNanos` at the earliest.
    ///
    /// The timeout begins when a slow network would have carried all requests in flight. Otherwise
    /// a large entry would be given up and sent again for ever.
    void send(Message request, InvokeCallback callback, long timeoutNanos, long pauseNanos) {
        long now = System.nanoTime();
        int bytes = request.getSerializedSize();
        lock.lock();
        try {
            long before = bytesInFlight.get();
            boolean alwaysFits = before == 0 || (calls.isEmpty() && bytes <= SMALL_BYTES);
            if (!alwaysFits && before + bytes > MAX_BYTES_IN_FLIGHT) {
                noteFailure();
                CallResult.failed(new RemotingException("too many bytes are in flight"))
                        .passOn(callback);
                return;
            }
            RpcTransport transport = transport(request);
            ownBytes.addAndGet(bytes);
            long transfer = NANOS_PER_BYTE * bytesInFlight.addAndGet(bytes);
            Call call =
                    new Call(
                            transport,
                            callback,
                            method == RpcFrame.CONTROL && request instanceof AppendEntriesRequest
                                    ? OptionalLong.of(now)
                                    : OptionalLong.empty(),
                            now + transfer + timeoutNanos,
                            now + pauseNanos,
                            bytes,
                            RpcFrame.isAppend(request),
                            RpcFrame.hasEntries(request));
            long id = ++lastId;
            calls.put(id, call);
            transport.send(new RpcFrame(id, request));
        } finally {
            lock.unlock();
        }
    }

    private Optional<RpcTransport> preferred(Message request) {
        if (method == RpcFrame.APPEND) {
            if (link.filter(open -> !open.isBroken()).isEmpty()) {
                channel.openLink(this::linked);
            }
            return link;
        }
        if (control.filter(open -> !open.isBroken()).isEmpty()) {
            control = sharing.flatMap(shared -> shared.control(this));
        }
        return RpcFrame.isControl(request) ? control : Optional.empty();
    }

    private RpcTransport transport(Message request) {
        Optional<RpcTransport> preferred = preferred(request).filter(open -> !open.isBroken());
        isStreamSpare = preferred.isPresent();
        if (preferred.isPresent()) {
            return preferred.get();
        }
        if (stream.isEmpty() || stream.get().isBroken()) {
            stream = Optional.of(GrpcTransport.open(channel, method, this));
        }
        return stream.get();
    }

    private LinkTransport linked(PeerLink opened) {
        LinkTransport transport = new LinkTransport(opened, this, sharing.isPresent());
        link = Optional.of(transport);
        return transport;
    }

    /// How long a slow network takes for the requests in flight.
    long transferNanos() {
        return NANOS_PER_BYTE * bytesInFlight.get();
    }

    /// When the first call since the last response to an append failed, if one has.
    Optional<Long> failingSinceNanos() {
        return failingSince;
    }

    private void noteFailure() {
        if (failingSince.isEmpty()) {
            failingSince = Optional.of(System.nanoTime());
        }
    }

    boolean isIdle() {
        return calls.isEmpty();
    }

    /// Ends the calls that have timed out; returns whether there were any.
    boolean expire(long now) {
        if (calls.isEmpty()) {
            closeSpareStream();
            return false;
        }
        boolean any = false;
        for (Map.Entry<Long, Call> entry : calls.entrySet()) {
            if (now - entry.getValue().deadline() >= 0) {
                any = true;
                var late = new InvokeTimeoutException("no response in time");
                if (entry.getValue().transport() instanceof LinkTransport transport) {
                    transport.fail(late);
                }
                end(entry.getKey(), CallResult.failed(late), false);
            }
        }
        return any;
    }

    private void closeSpareStream() {
        if (isStreamSpare && stream.isPresent() && lock.tryLock()) {
            try {
                if (calls.isEmpty()) {
                    stream.ifPresent(spare -> spare.fail(new RemotingException("not needed")));
                    stream = Optional.empty();
                }
            } finally {
                lock.unlock();
            }
        }
    }

    void cancel(String reason) {
        lock.lock();
        try {
            control.ifPresent(transport -> transport.fail(new RemotingException(reason)));
            stream.ifPresent(transport -> transport.fail(new RemotingException(reason)));
            link.ifPresent(transport -> transport.fail(new RemotingException(reason)));
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void responded(RpcFrame response) {
        onResponse.run();
        Call call = calls.get(response.id());
        if (call == null) {
            return;
        }
        call.heartbeatNanos().ifPresent(sent -> channel.noteResponse(System.nanoTime() - sent));
        CallResult result = CallResult.of(response.message());
        long pause = call.notBefore() - System.nanoTime();
        if (pause > 0) {
            CompletableFuture.delayedExecutor(pause, TimeUnit.NANOSECONDS, Runnable::run)
                    .execute(() -> end(response.id(), result, false));
        } else {
            boolean isAlone = bytesInFlight.get() == ownBytes.get();
            end(response.id(), result, isAlone && call.transport() instanceof LinkTransport);
        }
    }

    @Override
    public void broke(RpcTransport transport, Throwable failure) {
        Throwable reason =
                failure instanceof InvokeTimeoutException
                        ? failure
                        : new RemotingException(failure);
        calls.forEach((id, call) -> {
            if (call.transport().equals(transport)) {
                end(id, CallResult.failed(reason), false);
            }
        });
    }

    /// @param mayWait whether no other group or follower needs this thread, which then may read and
    ///   send the next entries
    private void end(long id, CallResult result, boolean mayWait) {
        Call call = calls.remove(id);
        if (call == null) {
            return;
        }
        if (result.failure() != null) {
            noteFailure();
        } else if (call.isAppend() && failingSince.isPresent()) { // a commit notice always fits
            failingSince = Optional.empty();
        }
        bytesInFlight.addAndGet(-call.bytes());
        ownBytes.addAndGet(-call.bytes());
        if (sharing.isPresent() && !(call.callback().executor() instanceof Mailbox)) {
            // JRaft's own executor would start a thread for each group.
            (result.response() instanceof ReadIndexResponse
                            ? GroupThreads.WORKERS
                            : GroupThreads.BLOCKING)
                    .execute(() -> result.pass(call.callback()));
        } else if (sharing.isEmpty()
                && call.hasEntries()
                && result.isStored()
                && (mayWait || calls.isEmpty())) {
            // If no other call is in flight, JRaft has sent all entries. It only counts this
            // response, which takes less time than to wake another thread.
            result.pass(call.callback());
        } else {
            result.passOn(call.callback());
        }
    }
}
