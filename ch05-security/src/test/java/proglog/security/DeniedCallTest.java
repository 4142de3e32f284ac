package proglog.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.StatusRuntimeException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// A call whose right was revoked.
final class DeniedCallTest {

    private final SwitchableAuthorizer rules = new SwitchableAuthorizer();
    private final GuardedService service = new GuardedService(rules);
    private final FakeCall call = FakeCall.to("log.v1.Log/ConsumeStream");
    private ServerCall.Listener<String> listener;

    @BeforeEach
    void begin() {
        listener = service.start(call);
    }

    @Test
    void isReadyBeforeItIsDenied() {
        listener.onReady();

        assertThat(service.call().isReady()).isTrue();
        assertThat(service.call().isCancelled()).isFalse();
        assertThat(service.events).containsExactly("ready");
    }

    @Test
    void isCancelledAndNeverReady() {
        deny();

        listener.onReady();

        assertThat(service.call().isReady()).isFalse();
        assertThat(service.call().isCancelled()).as("whether the call is denied").isTrue();
        assertThat(service.events).isEmpty();
    }

    @Test
    void deliversNoMoreRequests() {
        deny();
        rules.permitAll(true);

        listener.onMessage("more");
        listener.onHalfClose();

        assertThat(service.events).containsExactly("cancel");
    }

    @Test
    void sendsNoMoreAnswers() {
        deny();
        rules.permitAll(true);

        assertThatThrownBy(() -> service.call().sendMessage("more"))
                .isInstanceOf(StatusRuntimeException.class);
        service.call().sendHeaders(new Metadata());

        assertThat(call.sent).isEmpty();
    }

    private void deny() {
        rules.permitAll(false);
        assertThatThrownBy(() -> service.call().sendMessage("denied"))
                .isInstanceOf(StatusRuntimeException.class);
    }
}
