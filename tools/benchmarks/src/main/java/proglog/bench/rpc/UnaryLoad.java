package proglog.bench.rpc;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.MethodDescriptor;
import io.grpc.stub.ClientCalls;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import proglog.bench.Samples;

/// Repeats a request, each time after the response to the one before.
public final class UnaryLoad {

    private UnaryLoad() {}

    /// How long each of `count` calls took, in microseconds.
    public static <Q, A> Samples micros(
            Channel channel, MethodDescriptor<Q, A> method, Q request, int count) {
        double[] micros = new double[count];
        for (int i = 0; i < count; i++) {
            long start = System.nanoTime();
            ClientCalls.blockingUnaryCall(channel, method, CallOptions.DEFAULT, request);
            micros[i] = (System.nanoTime() - start) / 1e3;
        }
        return Samples.of(micros);
    }

    /// The same until `ended`, one call at least, with a `rest` after each.
    public static <Q, A> Samples microsUntil(
            AtomicBoolean ended,
            Duration rest,
            Channel channel,
            MethodDescriptor<Q, A> method,
            Q request) {
        List<Double> micros = new ArrayList<>();
        do {
            micros.add(micros(channel, method, request, 1).median());
            LockSupport.parkNanos(rest.toNanos());
        } while (!ended.get());
        return Samples.of(micros, Double::doubleValue);
    }
}
