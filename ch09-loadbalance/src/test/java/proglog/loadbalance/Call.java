package proglog.loadbalance;

import io.grpc.CallOptions;
import io.grpc.LoadBalancer.PickSubchannelArgs;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;

/// A call for a picker. Immutable.
final class Call extends PickSubchannelArgs {

    private final MethodDescriptor<?, ?> method;
    private final CallOptions options;

    private Call(MethodDescriptor<?, ?> method, CallOptions options) {
        this.method = method;
        this.options = options;
    }

    static Call of(MethodDescriptor<?, ?> method) {
        return new Call(method, CallOptions.DEFAULT);
    }

    <T> Call with(CallOptions.Key<T> key, T value) {
        return new Call(method, options.withOption(key, value));
    }

    @Override
    public MethodDescriptor<?, ?> getMethodDescriptor() {
        return method;
    }

    @Override
    public CallOptions getCallOptions() {
        return options;
    }

    @Override
    public Metadata getHeaders() {
        return new Metadata();
    }
}
