package proglog.loadbalance;

import io.grpc.ManagedChannelBuilder;
import java.io.IOException;
import proglog.grpc.TransportLog;
import proglog.security.cli.SecureChannelOptions;

/// The options with which a command reaches a server or a cluster: those of chapter 5, and `--addr
/// proglog:///host:port[,host:port...]`. Not thread-safe.
public final class BalancedChannelOptions extends SecureChannelOptions {

    /// As [SecureChannelOptions].
    public BalancedChannelOptions() {}

    @Override
    protected ManagedChannelBuilder<?> channelTo(String address) throws IOException {
        TransportLog.turnOff();
        return BalancedChannel.builder(address, credentials());
    }
}
