package proglog.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import org.junit.jupiter.api.Test;
import proglog.Background;
import proglog.LoggedLines;

/// [GuardedCall#sendMessage] and [GuardedListener#onMessage]. What happens to a call when the rules
/// change while it is open.
final class EveryMessageTest {

    private static final String DENIED_PRODUCE =
            "PERMISSION_DENIED: nobody is not permitted to produce to *";
    private static final String DENIED_CONSUME =
            "PERMISSION_DENIED: nobody is not permitted to consume from *";

    private final SwitchableAuthorizer rules = new SwitchableAuthorizer();
    private final GuardedService service = new GuardedService(rules);

    @Test
    void unchangedRulesAreAskedOncePerCall() {
        ServerCall.Listener<String> listener =
                service.start(FakeCall.to("log.v1.Log/ConsumeStream"));

        listener.onMessage("from 0");
        for (int i = 0; i < 100; i++) {
            service.call().sendMessage("record");
        }

        assertThat(rules.asked).hasValue(1);
    }

    @Test
    void aCallSurvivesAChangeThatStillPermitsIt() {
        FakeCall call = FakeCall.to("log.v1.Log/ConsumeStream");
        service.start(call);

        rules.permitAll(true);
        service.call().sendMessage("record");

        assertThat(call.sent).containsExactly("record");
        assertThat(call.end()).isEqualTo("open");
    }

    @Test
    void noRecordIsSentAfterTheRightToConsumeIsRevoked() {
        FakeCall call = FakeCall.to("log.v1.Log/ConsumeStream");
        ServerCall.Listener<String> listener = service.start(call);
        service.call().sendMessage("before");

        rules.permitAll(false);
        try (LoggedLines audit = LoggedLines.of("proglog.audit")) {
            assertThatThrownBy(() -> service.call().sendMessage("after"))
                    .isInstanceOf(StatusRuntimeException.class)
                    .hasMessage(DENIED_CONSUME);
            assertThatThrownBy(() -> service.call().sendMessage("again"))
                    .isInstanceOf(StatusRuntimeException.class);
            assertThat(audit.lines()).hasSize(1);
        }
        service.call().close(Status.INTERNAL, new Metadata());
        listener.onComplete();

        assertThat(call.sent).containsExactly("before");
        assertThat(call.end()).isEqualTo(DENIED_CONSUME);
        assertThat(service.events).containsExactly("cancel");
    }

    @Test
    void noRequestArrivesAfterTheRightToProduceIsRevoked() {
        FakeCall call = FakeCall.to("log.v1.Log/ProduceStream");
        ServerCall.Listener<String> listener = service.start(call);
        listener.onMessage("first");

        rules.permitAll(false);
        listener.onMessage("second");
        listener.onMessage("third");
        listener.onHalfClose();
        service.call().sendMessage("answer to the first"); // it is stored, so the client must know
        assertThat(call.end()).isEqualTo("open");
        service.call().close(Status.OK, new Metadata());

        assertThat(service.events).containsExactly("first", "half-close");
        assertThat(call.sent).containsExactly("answer to the first");
        assertThat(call.end()).isEqualTo(DENIED_PRODUCE);
    }

    @Test
    void aDeniedStreamIsLoggedOnce() {
        ServerCall.Listener<String> listener =
                service.start(FakeCall.to("log.v1.Log/ProduceStream"));

        rules.permitAll(false);
        try (LoggedLines audit = LoggedLines.of("proglog.audit")) {
            listener.onMessage("one");
            listener.onMessage("two");
            service.call().close(Status.OK, new Metadata());

            assertThat(audit.lines()).hasSize(1);
        }
    }

    @Test
    void aUnaryCallIsCheckedAgainBeforeItIsHandled() {
        FakeCall call = FakeCall.to("log.v1.Log/Produce");
        ServerCall.Listener<String> listener = service.start(call);
        listener.onMessage("value");

        rules.permitAll(false);
        listener.onHalfClose();

        assertThat(service.events).containsExactly("value", "cancel");
        assertThat(call.end()).isEqualTo(DENIED_PRODUCE);
    }

    @Test
    void aClosedCallKeepsItsStatus() {
        FakeCall call = FakeCall.to("log.v1.Log/ProduceStream");
        ServerCall.Listener<String> listener = service.start(call);
        service.call().close(Status.OK, new Metadata());

        rules.permitAll(false);
        listener.onMessage("late");
        listener.onComplete();

        assertThat(call.end()).isEqualTo("OK: null");
        assertThat(service.events).containsExactly("complete");
    }

    // The fake call throws when it is used after its end, which reveals a race.
    @Test
    void aDenialMayRaceWithAnswersAndTheEnd() throws InterruptedException {
        for (int round = 0; round < 500; round++) {
            rules.permitAll(true);
            FakeCall call = FakeCall.to("log.v1.Log/ProduceStream");
            ServerCall.Listener<String> listener = service.start(call);
            Background<Boolean> worker = Background.start(() -> answerUntilDenied(service.call()));

            rules.permitAll(false);
            listener.onMessage("denied");

            assertThat(worker.result()).isTrue();
            assertThat(call.end()).isIn(DENIED_PRODUCE, "OK: null");
        }
    }

    private static boolean answerUntilDenied(ServerCall<String, String> call) {
        try {
            for (int i = 0; i < 20; i++) {
                call.sendMessage("answer");
            }
        } catch (StatusRuntimeException denied) {
            assertThat(denied).hasMessage(DENIED_PRODUCE);
        }
        call.close(Status.OK, new Metadata());
        return true;
    }
}
