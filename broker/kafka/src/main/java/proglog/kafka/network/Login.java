package proglog.kafka.network;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.handler.timeout.IdleStateEvent;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.message.SaslHandshakeResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.jspecify.annotations.Nullable;
import proglog.kafka.network.SaslExchange.Challenge;
import proglog.kafka.network.SaslExchange.Failure;
import proglog.kafka.network.SaslExchange.Outcome;
import proglog.kafka.network.SaslExchange.Success;
import proglog.kafka.protocol.Caller;
import proglog.kafka.protocol.Limits;
import proglog.kafka.protocol.Request;
import proglog.kafka.protocol.ServedVersions;
import proglog.kafka.protocol.Wire;
import proglog.limits.ConnectionSlots;
import proglog.security.PrincipalName;
import proglog.security.Subject;
import proglog.text.VisibleText;

/// Stands in front of the [FrameReader] on a listener with passwords, and removes itself once the
/// client's principal is known. For the connection's event loop.
///
/// ```text
///   ApiVersions ─┬▶ SaslHandshake v1 ─▶ tokens in SaslAuthenticate ─┬▶ the user is the principal
///   (optional)   ├▶ SaslHandshake v0 ─▶ tokens behind their length ─┘
///                └▶ any other request, if exempt ─▶ the certificate names the principal, if any
/// ```
///
/// Only `kafka-port` has the last way. The other listeners ignore a certificate.
///
/// As in Kafka, only idleness limits the time for a log-in: a consumer takes one step with each
/// `poll`. Meanwhile the connection has a slot for newcomers, of which the idlest is evicted.
///
/// Every failure is audited and closes the connection after a delay, even if the client also has a
/// certificate. After a wrong password, a success from the same host has the same delay, so that a
/// guesser cannot take silence for failure. Nothing that the client has sent is logged.
public final class Login extends ChannelInboundHandlerAdapter {

    private static final int START_BYTES = Integer.BYTES + Short.BYTES; // the length and the API
    private static final int MAX_API_VERSIONS = 3; // a client retries with an older version
    private static final Duration LOADING_POLL_PERIOD = Duration.ofMillis(100);
    private static final int LOADING_POLLS = 50;

    /// What a connection's slot is used by until the log-in. All hosts share this name, because
    /// each principal may keep some idle connections.
    public static final String NEWCOMER = "a client that has yet to log in";

    /// What admits a client that has neither a certificate nor a password.
    static final String ANONYMOUS_REMEDY =
            "to admit such clients as User:ANONYMOUS, set kafka-ssl-client-auth to requested";

    private final Logins logins;
    private final Client client;
    private final Exempt exempt;
    private final ConnectionSlots slots;
    private final Consumer<ApiKeys> requested;
    private final UnaryOperator<ApiVersionsResponseData> features;
    private final ByteBuf unread = Unpooled.buffer(0); // on the heap, so it needs no release
    private State state = State.READING;
    private boolean hasPrincipal; // even without a log-in
    private int apiVersions;
    private @Nullable SaslExchange exchange; // from the handshake on
    private boolean hasBareTokens;

    /// The clients that need not log in.
    public enum Exempt {
        NOBODY,
        CERTIFIED,
        EVERYONE
    }

    private enum State {
        READING,
        AWAITING_USERS,
        HASHING,
        DELAYING_SUCCESS,
        ENDED
    }

    /// @param slots of the connections whose principal is known, to which this one moves
    /// @param requested counts a request
    /// @param features adds them to a response, because some clients ask only before their log-in
    public Login(
            Logins logins,
            Client client,
            Exempt exempt,
            ConnectionSlots slots,
            Consumer<ApiKeys> requested,
            UnaryOperator<ApiVersionsResponseData> features) {
        this.features = features;
        this.logins = logins;
        this.client = client;
        this.exempt = exempt;
        this.slots = slots;
        this.requested = requested;
    }

    private void after(Duration delay, Runnable task) {
        Future<?> timer =
                client.channel().eventLoop().schedule(task, delay.toNanos(), TimeUnit.NANOSECONDS);
        client.channel().closeFuture().addListener(_ -> timer.cancel(false));
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof SslHandshakeCompletionEvent tls && tls.isSuccess()) {
            Optional<Subject> known = principalWithoutLogin();
            hasPrincipal = known.isPresent();
            known.ifPresent(
                    subject -> client.identify(VisibleText.brief(PrincipalName.whole(subject))));
            if (!hasPrincipal) {
                client.slot().use(NEWCOMER);
            } else if (client.takeSlot(slots)) {
                client.slot().use(client.principal());
            }
        }
        if (event instanceof IdleStateEvent && state == State.READING && !hasPrincipal) {
            fail("the log-in made no progress for %s minutes".formatted(Limits.IDLE.toMinutes()));
        } else {
            context.fireUserEventTriggered(event);
        }
    }

    private Optional<Subject> principalWithoutLogin() {
        Optional<Subject> certified = Caller.certified(client.channel());
        return switch (exempt) {
            case NOBODY -> Optional.empty();
            case CERTIFIED -> certified;
            case EVERYONE -> Optional.of(certified.orElse(Caller.ANONYMOUS));
        };
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        if (state != State.ENDED) {
            unread.discardReadBytes().writeBytes(bytes);
        }
        bytes.release();
        proceed();
    }

    private void proceed() {
        try {
            while (state == State.READING && step()) {
                unread.discardReadBytes();
            }
        } catch (RuntimeException _) { // its message may quote a password
            fail("malformed request");
        }
        boolean isWaiting = state != State.READING && state != State.ENDED;
        if (isWaiting && unread.readableBytes() > Limits.LOGIN_BYTES) {
            fail("too many bytes before the end of the log-in");
        }
    }

    // Handles the next frame, which begins at index 0. False if there is none.
    private boolean step() {
        if (unread.readableBytes() < (hasBareTokens ? Integer.BYTES : START_BYTES)) {
            return false;
        }
        int length = unread.getInt(0);
        boolean fits = length >= 0 && length <= Limits.LOGIN_BYTES;
        boolean isOfLogin = hasBareTokens || isOfLogin(unread.getShort(Integer.BYTES));
        boolean isLoaded = logins.areLoaded();
        boolean mayLogIn = exempt == Exempt.NOBODY || !isLoaded || logins.areEnabled();
        boolean needsUsers =
                exchange == null
                        && (!hasPrincipal
                                || unread.getShort(Integer.BYTES) == ApiKeys.SASL_HANDSHAKE.id);
        if (needsUsers && !isLoaded) {
            state = State.AWAITING_USERS;
            awaitUsers(LOADING_POLLS);
        } else if (hasPrincipal && exchange == null && !(fits && isOfLogin && mayLogIn)) {
            handOver();
        } else if (!mayLogIn) {
            fail(
                    "the client has no certificate, and the cluster has no users; "
                            + ANONYMOUS_REMEDY);
        } else if (!isOfLogin) {
            fail("a request without a log-in; the client needs " + remedy());
        } else if (!fits) {
            fail("a request of more than %s bytes".formatted(Limits.LOGIN_BYTES));
        } else if (unread.readableBytes() >= Integer.BYTES + length) {
            ByteBuf frame = unread.skipBytes(Integer.BYTES).readSlice(length);
            client.progressed(hasPrincipal ? client.principal() : NEWCOMER);
            if (exchange != null && hasBareTokens) {
                evaluate(exchange, ByteBufUtil.getBytes(frame), Optional.empty());
            } else {
                handle(Wire.read(frame));
            }
            return true;
        }
        return false;
    }

    private String remedy() {
        if (exempt != Exempt.NOBODY) {
            return "SASL_SSL or a certificate" + (hasPrincipal ? "" : "; " + ANONYMOUS_REMEDY);
        }
        boolean hasTls = client.channel().pipeline().get(SslHandler.class) != null;
        return hasTls ? "SASL_SSL" : "SASL_PLAINTEXT";
    }

    // A client takes a failed log-in for final, but retries after a closed connection.
    private void awaitUsers(int polls) {
        if (state != State.AWAITING_USERS) {
            return;
        }
        if (logins.areLoaded()) {
            state = State.READING;
            proceed();
        } else if (polls == 0) {
            state = State.ENDED;
            client.cutOff(
                    "this node has not caught up with a majority of the nodes since its start");
        } else {
            after(LOADING_POLL_PERIOD, () -> awaitUsers(polls - 1));
        }
    }

    private boolean isOfLogin(short api) {
        return api == ApiKeys.SASL_HANDSHAKE.id
                || api == ApiKeys.SASL_AUTHENTICATE.id
                || (api == ApiKeys.API_VERSIONS.id && apiVersions < MAX_API_VERSIONS);
    }

    private void handle(Request request) {
        requested.accept(request.api());
        if (request.api() == ApiKeys.API_VERSIONS && exchange == null) {
            apiVersions++;
            boolean isServed = ServedVersions.WITH_SASL.include(request);
            Errors error = isServed ? Errors.NONE : Errors.UNSUPPORTED_VERSION;
            send(
                    request,
                    features.apply(ServedVersions.WITH_SASL.response()).setErrorCode(error.code()),
                    isServed ? request.version() : 0);
            return;
        }
        AbstractRequest body = request.body().orElseThrow();
        if (exchange == null && body.data() instanceof SaslHandshakeRequestData data) {
            begin(request, data.mechanism());
        } else if (exchange != null && body.data() instanceof SaslAuthenticateRequestData data) {
            evaluate(exchange, data.authBytes(), Optional.of(request));
        } else {
            ApiMessage error = body.getErrorResponse(Errors.ILLEGAL_SASL_STATE.exception()).data();
            fail(
                    new Failure(Optional.empty(), request.api().name + " is out of order"),
                    () -> send(request, error, request.version()));
        }
    }

    private void begin(Request request, String mechanism) {
        var response = new SaslHandshakeResponseData().setMechanisms(SaslExchange.MECHANISMS);
        Runnable respond = () -> send(request, response, request.version());
        if (SaslExchange.MECHANISMS.contains(mechanism)) {
            exchange = new SaslExchange(mechanism, () -> logins.users().accounts().orElseThrow());
            hasBareTokens = request.version() == 0;
            respond.run();
        } else {
            response.setErrorCode(Errors.UNSUPPORTED_SASL_MECHANISM.code());
            String reason = "sasl.mechanism is not one of " + SaslExchange.MECHANISMS;
            fail(new Failure(Optional.empty(), reason), respond);
        }
    }

    /// @param request empty for a bare token
    private void evaluate(SaslExchange sasl, byte[] token, Optional<Request> request) {
        if (!sasl.hashesPassword()) {
            conclude(sasl.evaluate(token), request);
            return;
        }
        state = State.HASHING;
        logins.hash(
                client,
                () -> {
                    Outcome outcome = sasl.evaluate(token);
                    client.execute(() -> conclude(outcome, request));
                });
    }

    private void conclude(Outcome outcome, Optional<Request> request) {
        if (state == State.ENDED || !client.channel().isActive()) {
            return;
        }
        InetAddress host = client.peer().getAddress();
        switch (outcome) {
            case Challenge challenge -> send(challenge.token(), request);
            case Success success when logins.isSuspected(host) -> succeedLater(success, request);
            case Success success -> succeed(success, request);
            case Failure failure -> {
                logins.suspect(host);
                fail(failure, () -> request.ifPresent(this::reject));
            }
        }
    }

    // As after a failure, nothing is read meanwhile, so that no reaction gives the verdict away.
    private void succeedLater(Success success, Optional<Request> request) {
        state = State.DELAYING_SUCCESS;
        client.channel().config().setAutoRead(false);
        after(
                Limits.FAILED_LOGIN_DELAY,
                () -> {
                    if (state == State.DELAYING_SUCCESS) {
                        client.channel().config().setAutoRead(true);
                        succeed(success, request);
                    }
                });
    }

    private void succeed(Success success, Optional<Request> request) {
        String user = success.session().user();
        if (!logins.admit(client, success.session())) {
            fail(
                    new Failure(Optional.of(user), "the user was changed meanwhile"),
                    () -> request.ifPresent(this::reject));
        } else if (client.takeSlot(slots)) {
            client.slot().use(client.principal());
            client.channel().attr(Caller.USER).set(new Subject(user));
            send(success.token(), request);
            handOver();
        } else {
            state = State.ENDED;
        }
    }

    private void handOver() {
        state = State.ENDED;
        ChannelHandlerContext context = client.channel().pipeline().context(this);
        context.pipeline().remove(this);
        context.fireChannelRead(unread.copy());
        unread.clear().capacity(0);
    }

    private void reject(Request request) {
        send(
                request,
                new SaslAuthenticateResponseData()
                        .setErrorCode(Errors.SASL_AUTHENTICATION_FAILED.code())
                        .setErrorMessage("Authentication failed: wrong user name or password"),
                request.version());
    }

    private void send(byte[] token, Optional<Request> request) {
        if (request.isPresent()) {
            var response = new SaslAuthenticateResponseData().setAuthBytes(token);
            send(request.get(), response.setErrorMessage(null), request.get().version());
        } else {
            ByteBuf frame = Unpooled.buffer().writeInt(token.length).writeBytes(token);
            var _ = client.channel().writeAndFlush(frame);
        }
    }

    private void send(Request request, ApiMessage response, short version) {
        ByteBuf frame = Wire.write(request, response, version);
        var _ = client.channel().writeAndFlush(frame);
    }

    private void fail(String reason) {
        fail(new Failure(Optional.empty(), reason), () -> {});
    }

    private void fail(Failure failure, Runnable respond) {
        state = State.ENDED;
        unread.clear().capacity(0);
        client.channel().config().setAutoRead(false);
        after(
                Limits.FAILED_LOGIN_DELAY,
                () -> {
                    respond.run();
                    var _ = client.channel().close();
                });
        // The timer starts first, because the time for auditing tells whether the user exists.
        logins.failed(client, failure);
    }
}
