package proglog.grpc.cli;

import io.grpc.ChannelCredentials;
import io.grpc.ClientInterceptor;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Option;
import proglog.grpc.HostResolverProvider;
import proglog.grpc.ServerLimits;
import proglog.grpc.TransportLog;

/// The options by which a command connects to a server, in plaintext. Chapter 5 adds certificates.
/// Not thread-safe.
public class ChannelOptions implements LogConnection.Options {

    @Option(
            names = "--addr",
            paramLabel = "<host:port>",
            defaultValue = "${env:PROGLOG_ADDR:-127.0.0.1:${env:PROGLOG_PORT:-8400}}",
            description = {
                "The address of the server. Default: PROGLOG_ADDR, or the port" + " PROGLOG_PORT",
                "of this machine, or 127.0.0.1:8400."
            })
    private String address = "";

    @Option(
            names = "--header",
            paramLabel = "<name: value>",
            description = "gRPC metadata for each call, such as a traceparent; repeatable.")
    private List<String> headers = List.of();

    /// Plaintext.
    public ChannelOptions() {}

    /// The client's certificate, and the CAs it trusts.
    protected ChannelCredentials credentials() throws IOException {
        return InsecureChannelCredentials.create();
    }

    /// A builder of a channel to `address`.
    protected ManagedChannelBuilder<?> channelTo(String address) throws IOException {
        return channelTo(address, credentials());
    }

    private static ManagedChannelBuilder<?> channelTo(
            String address, ChannelCredentials credentials) {
        return Grpc.newChannelBuilder(HostResolverProvider.target(address), credentials);
    }

    /// Opens a channel, which connects when it is first used. The caller closes it.
    public final ManagedChannel open() throws IOException {
        return open(channelTo(address), headers);
    }

    @Override
    public LogConnection connect() throws IOException {
        return connect(address, open());
    }

    /// Connects to the server at `address`, and sends `headers` with every call.
    public static LogConnection connect(
            String address, ChannelCredentials credentials, List<String> headers) {
        return connect(address, open(channelTo(address, credentials), headers));
    }

    private static LogConnection connect(String address, ManagedChannel channel) {
        WaitNotice.waitFor(address, channel);
        return new SingleServer(channel);
    }

    private static ManagedChannel open(ManagedChannelBuilder<?> builder, List<String> headers) {
        TransportLog.turnOff();
        return builder.intercept(attaching(headers))
                .maxInboundMessageSize(ServerLimits.standard().messageBytes())
                // A consumer that waits for records sends nothing: only pings tell it that the
                // server is gone.
                .keepAliveTime(1, TimeUnit.MINUTES)
                .build();
    }

    /// Sends `headers`, each `name: value`, with every call.
    public static ClientInterceptor attaching(List<String> headers) {
        return MetadataUtils.newAttachHeadersInterceptor(metadata(headers));
    }

    private static Metadata metadata(List<String> headers) {
        Metadata metadata = new Metadata();
        for (String header : headers) {
            int colon = header.indexOf(':');
            if (colon < 1) {
                // The header is not repeated, because it may hold a secret.
                throw new IllegalArgumentException("--header is name: value, with a colon");
            }
            metadata.put(
                    Metadata.Key.of(header.substring(0, colon), Metadata.ASCII_STRING_MARSHALLER),
                    header.substring(colon + 1).strip());
        }
        return metadata;
    }
}
