package proglog.topics.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Attributes;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.Status;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import proglog.security.Action;
import proglog.security.Subject;
import proglog.topics.v1.AccessGrpc;
import proglog.topics.v1.ListAccessRequest;
import proglog.topics.v1.ListAccessResponse;

/// What the ACL does to a gRPC call.
final class EarlyCallTest {

    private final List<String> sent = new ArrayList<>();
    private final ServerCall<ListAccessRequest, ListAccessResponse> call =
            new ServerCall<>() {
                @Override
                public void request(int messages) {}

                @Override
                public void sendHeaders(Metadata headers) {
                    sent.add("headers");
                }

                @Override
                public void sendMessage(ListAccessResponse message) {}

                @Override
                public void close(Status status, Metadata trailers) {
                    sent.add(status.getCode().name());
                }

                @Override
                public boolean isCancelled() {
                    return false;
                }

                @Override
                public Attributes getAttributes() {
                    return Attributes.newBuilder()
                            .set(
                                    Grpc.TRANSPORT_ATTR_REMOTE_ADDR,
                                    new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 1))
                            .build();
                }

                @Override
                public MethodDescriptor<ListAccessRequest, ListAccessResponse>
                        getMethodDescriptor() {
                    return AccessGrpc.getListAccessMethod();
                }
            };

    private void serve(ClusterAcl acl, Consumer<ServerCall<?, ?>> service) {
        acl.interceptCall(
                        call,
                        new Metadata(),
                        (served, _) -> {
                            service.accept(served);
                            return new ServerCall.Listener<>() {};
                        })
                .onComplete();
    }

    @Test
    void onlyADenialAtTheStartOfACallIsRetriedWhileTheRulesAreNotLoaded() {
        ClusterAcl early =
                new ClusterAcl(TestRules.FILE, () -> AccessVersion.UNKNOWN, Stream::empty);
        Consumer<ServerCall<?, ?>> admit = served -> served.sendHeaders(new Metadata());
        Consumer<ServerCall<?, ?>> deny =
                served -> served.close(Status.PERMISSION_DENIED, new Metadata());

        serve(early, deny);
        serve(early, served -> served.close(Status.NOT_FOUND, new Metadata()));
        serve(early, admit.andThen(deny));
        serve(ClusterAcl.of(TestRules.FILE), deny);

        assertThat(sent)
                .containsExactly(
                        "UNAVAILABLE",
                        "NOT_FOUND",
                        "headers",
                        "PERMISSION_DENIED",
                        "PERMISSION_DENIED");
    }

    @Test
    void aRuleForAHostAppliesWithinACallFromThere() {
        ClusterAcl acl = TestRules.acl(TestRules.parse("ann logs/a consume from 127.0.0.1"));
        List<Boolean> decisions = new ArrayList<>();
        Runnable decide =
                () ->
                        decisions.add(
                                acl.inCall().permits(new Subject("ann"), "logs/a", Action.CONSUME));

        serve(acl, _ -> decide.run());
        decide.run();

        assertThat(decisions).containsExactly(true, false);
    }
}
