package proglog.bench.compare.others;

import com.google.common.util.concurrent.FutureCallback;
import com.google.common.util.concurrent.Futures;
import com.google.common.util.concurrent.MoreExecutors;
import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import proglog.bench.Await;
import proglog.bench.etcd.v3.KVGrpc;
import proglog.bench.etcd.v3.PutRequest;
import proglog.bench.etcd.v3.RangeRequest;
import proglog.bench.etcd.v3.RangeResponse;
import proglog.bench.etcd.v3.RequestOp;
import proglog.bench.etcd.v3.TxnRequest;
import proglog.bench.etcd.v3.TxnResponse;

/// etcd as a log, with a record's number as its key.
final class EtcdLog implements ComparedSystem {

    private static final int PUTS = 128; // the server rejects larger transactions
    private static final AppendWindow WINDOW = new AppendWindow(64, PUTS, Await.TIMEOUT);
    private static final int PAGE = 10_000;

    private static final ByteString END = ByteString.copyFrom(new byte[] {1});

    private static final SystemInfo FACTS =
            new SystemInfo(
                    "etcd",
                    "",
                    "quota-backend-bytes=8 GiB; transactions of 128 puts, 64 under way, to the"
                            + " leader; read in pages of 10,000",
                    true,
                    "the record, by 2 of 3 nodes at least");

    private final SystemInfo info;
    private final EtcdCluster cluster;
    private final AtomicLong next = new AtomicLong(); // number of the next record

    private EtcdLog(SystemInfo info, EtcdCluster cluster) {
        this.info = info;
        this.cluster = cluster;
    }

    /// Starts a cluster in a new `directory`; returns when it has a leader.
    static EtcdLog start(Path program, Path directory, Encryption encryption)
            throws IOException, InterruptedException {
        return new EtcdLog(
                FACTS.withVersion(ServerPrograms.version(program)),
                EtcdCluster.start(program, directory, encryption));
    }

    private static ByteString key(long number) {
        return ByteString.copyFrom(ByteBuffer.allocate(Long.BYTES).putLong(number).flip());
    }

    @Override
    public boolean hasJit() {
        return false;
    }

    @Override
    public SystemInfo info() {
        return info;
    }

    @Override
    public double batchedRate(Supplier<byte[]> values, Duration time)
            throws IOException, InterruptedException {
        KVGrpc.KVFutureStub calls = KVGrpc.newFutureStub(cluster.leader().channel());
        return WINDOW.rate(() -> sending(calls, transaction(values)), time);
    }

    private static AppendWindow.Append<TxnResponse> sending(
            KVGrpc.KVFutureStub calls, TxnRequest transaction) {
        return () -> {
            Answer answer = new Answer(new CompletableFuture<>());
            Futures.addCallback(
                    calls.withDeadlineAfter(Await.TIMEOUT).txn(transaction),
                    answer,
                    MoreExecutors.directExecutor());
            return answer.result();
        };
    }

    private TxnRequest transaction(Supplier<byte[]> values) {
        TxnRequest.Builder transaction = TxnRequest.newBuilder();
        for (int i = 0; i < PUTS; i++) {
            ByteString value = UnsafeByteOperations.unsafeWrap(values.get());
            transaction.addSuccess(RequestOp.newBuilder().setRequestPut(put(value)));
        }
        return transaction.build();
    }

    private PutRequest put(ByteString value) {
        return PutRequest.newBuilder().setKey(key(next.getAndIncrement())).setValue(value).build();
    }

    private record Answer(CompletableFuture<TxnResponse> result)
            implements FutureCallback<TxnResponse> {

        @Override
        public void onSuccess(@Nullable TxnResponse response) {
            result.complete(response);
        }

        @Override
        public void onFailure(Throwable failure) {
            result.completeExceptionally(failure);
        }
    }

    @Override
    public void append(byte[] value) throws IOException, InterruptedException {
        PutRequest put = put(ByteString.copyFrom(value));
        long end = System.nanoTime() + Await.TIMEOUT.toNanos();
        while (true) {
            try {
                var _ =
                        KVGrpc.newBlockingStub(cluster.leader().channel())
                                .withDeadlineAfter(1, TimeUnit.SECONDS)
                                .put(put);
                return;
            } catch (StatusRuntimeException failure) {
                if (System.nanoTime() - end > 0) {
                    throw new IOException("an append failed", failure);
                }
                LockSupport.parkNanos(1_000_000);
                cluster.findLeader();
            }
        }
    }

    @Override
    public double readRate(Duration time) throws IOException {
        try {
            return read(time);
        } catch (StatusRuntimeException failure) {
            throw new IOException("reading failed", failure);
        }
    }

    private double read(Duration time) {
        KVGrpc.KVBlockingStub calls = KVGrpc.newBlockingStub(cluster.leader().channel());
        long start = System.nanoTime();
        long count = 0;
        boolean more = true;
        while (more && System.nanoTime() - start < time.toNanos()) {
            RangeResponse page =
                    calls.range(
                            RangeRequest.newBuilder()
                                    .setKey(key(count))
                                    .setRangeEnd(END)
                                    .setLimit(PAGE)
                                    .build());
            count += page.getKvsCount();
            more = page.getMore();
        }
        return count / ((System.nanoTime() - start) / 1e9);
    }

    @Override
    public void killLeader() throws IOException, InterruptedException {
        cluster.findLeader();
        cluster.leader().server().kill();
    }

    @Override
    public void restoreKilled() throws IOException, InterruptedException {
        cluster.restartKilled();
    }

    @Override
    public List<Long> processes() {
        return cluster.processes();
    }

    @Override
    public void close() {
        cluster.close();
    }
}
