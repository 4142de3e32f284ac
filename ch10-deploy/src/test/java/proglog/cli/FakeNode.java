package proglog.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.BindableService;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.InsecureChannelCredentials;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import proglog.Background;
import proglog.InMemoryLog;
import proglog.SettableClock;
import proglog.cluster.v1.GetPositionRequest;
import proglog.cluster.v1.GetPositionResponse;
import proglog.cluster.v1.ListPositionsRequest;
import proglog.cluster.v1.ListPositionsResponse;
import proglog.cluster.v1.SavePositionRequest;
import proglog.cluster.v1.SavePositionResponse;
import proglog.grpc.LogServer;
import proglog.grpc.LogService;
import proglog.grpc.ServerInfo;
import proglog.loadbalance.Message;
import proglog.loadbalance.Proglog;
import proglog.logs.v1.ConfigureLogRequest;
import proglog.logs.v1.CopyInfo;
import proglog.logs.v1.CreateLogRequest;
import proglog.logs.v1.DeleteGroupRequest;
import proglog.logs.v1.DeleteGroupResponse;
import proglog.logs.v1.DeleteLogRequest;
import proglog.logs.v1.DeleteLogResponse;
import proglog.logs.v1.DeletePositionRequest;
import proglog.logs.v1.DeletePositionResponse;
import proglog.logs.v1.DescribeLogRequest;
import proglog.logs.v1.GroupInfo;
import proglog.logs.v1.ListGroupsRequest;
import proglog.logs.v1.ListGroupsResponse;
import proglog.logs.v1.ListLogsRequest;
import proglog.logs.v1.ListLogsResponse;
import proglog.logs.v1.LogInfo;
import proglog.logs.v1.LogsGrpc;
import proglog.logs.v1.MoveLogRequest;
import proglog.logs.v1.RecoverLogRequest;
import proglog.logs.v1.ResetGroupRequest;
import proglog.logs.v1.ResetGroupResponse;
import proglog.logs.v1.TrimLogRequest;
import proglog.v1.ConsumeRequest;
import proglog.v1.ConsumeResponse;
import proglog.v1.GetOffsetsRequest;
import proglog.v1.GetOffsetsResponse;
import proglog.v1.GetServersRequest;
import proglog.v1.GetServersResponse;
import proglog.v1.ProduceRequest;
import proglog.v1.ProduceResponse;

/// A node with partitions in memory, for commands that need responses but no cluster. It stores
/// records and positions, and only notes the other changes that it is asked for.
public final class FakeNode extends LogsGrpc.LogsImplBase implements AutoCloseable {

    private static final Metadata.Key<String> HEADER =
            Metadata.Key.of("proglog-log", Metadata.ASCII_STRING_MARSHALLER);
    private static final Metadata.Key<String> COMMITTED =
            Metadata.Key.of("proglog-read-committed", Metadata.ASCII_STRING_MARSHALLER);
    private static final Context.Key<String> LOG = Context.key("log");

    public final List<GroupInfo> groups = new CopyOnWriteArrayList<>();
    public final Set<String> changes = new CopyOnWriteArraySet<>();

    /// How calls fail, by their method and log: `ResetGroup orders:1`. The default log is "".
    public final Map<String, Status> failures = new ConcurrentHashMap<>();

    /// The calls that have arrived, named in the same way.
    public final Set<String> calls = ConcurrentHashMap.newKeySet();

    /// The logs that only a list has which a majority has confirmed.
    public final Set<String> latest = ConcurrentHashMap.newKeySet();

    public final AtomicBoolean isStale = new AtomicBoolean();
    public final AtomicInteger hidden = new AtomicInteger();
    public final AtomicBoolean leads = new AtomicBoolean(true);

    private final SettableClock clock = new SettableClock();
    private final Map<String, LogInfo> logs = new ConcurrentSkipListMap<>();
    private final Map<String, InMemoryLog> records = new ConcurrentHashMap<>();
    private final Map<String, Map<String, Long>> positions = new ConcurrentHashMap<>();
    private final Set<Long> creations = new HashSet<>(); // their request ids; guarded by this
    private final LogServer server;
    private final TestCli cli;

    public FakeNode(Path folder, BindableService... more) throws IOException {
        var builder = LogServer.builder().intercept(new Naming());
        for (BindableService service : more) {
            builder = builder.serve(service);
        }
        server =
                builder.serve(this)
                        .serve(new LogService(records(""), this::servers))
                        .start(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0));
        cli = TestCli.in(folder).with("PROGLOG_ADDR", address());
    }

    /// Adds a log with these values. Each record is an hour later than the last one of any log.
    public FakeNode add(String name, String... values) {
        logs.put(
                name,
                LogInfo.newBuilder().setName(name).setId(logs.size() + 1).setLeader("a").build());
        for (String value : values) {
            var _ = records(name).append(Message.of(value).toEnvelope());
            clock.advance(Duration.ofHours(1));
        }
        return this;
    }

    public void change(String name, UnaryOperator<LogInfo.Builder> change) {
        logs.computeIfPresent(name, (_, log) -> change.apply(log.toBuilder()).build());
    }

    public InMemoryLog records(String name) {
        return records.computeIfAbsent(name, _ -> new InMemoryLog(clock));
    }

    public List<Message> messages(String name) {
        return LongStream.range(0, records(name).offsets().next())
                .mapToObj(offset -> Message.ofEnvelope(records(name).read(offset).value()))
                .toList();
    }

    public Map<String, Long> positions(String name) {
        return positions.computeIfAbsent(name, _ -> new ConcurrentHashMap<>());
    }

    public Proglog connect() {
        return Proglog.connect(address(), InsecureChannelCredentials.create());
    }

    public TestCli cli() {
        return cli;
    }

    /// A client retries a call that takes two seconds. If the retry meets one of the [#failures],
    /// the command reports a doubt instead of that failure, and so it is run again.
    public TestCli.Result run(String command, String... lines) {
        byte[] input = String.join("\n", lines).getBytes(StandardCharsets.UTF_8);
        AtomicReference<TestCli.Result> last = new AtomicReference<>();
        Background.until(() -> {
            TestCli.Result result = cli.run(new ByteArrayInputStream(input), command.split(" "));
            last.set(result);
            return !result.printed().contains("and the retry failed: as scripted");
        });
        return Objects.requireNonNull(last.get());
    }

    /// The rows that a command prints, which must end with this exit code.
    public List<String> rows(int exitCode, String command, String... lines) {
        TestCli.Result result = run(command, lines);
        assertThat(result.exitCode()).as(result.printed()).isEqualTo(exitCode);
        return Rows.of(result.printed());
    }

    private String address() {
        return "127.0.0.1:" + server.address().getPort();
    }

    private List<ServerInfo> servers() {
        return List.of(new ServerInfo("a", address(), leads.get()));
    }

    private LogService service() {
        return new LogService(records(LOG.get()), this::servers);
    }

    private LogInfo info() {
        LogInfo log = logs.get(LOG.get());
        if (log == null) {
            throw Status.NOT_FOUND.withDescription("no such log").asRuntimeException();
        }
        return withEnd(log);
    }

    private LogInfo withEnd(LogInfo log) {
        if (log.getLeader().isEmpty() && log.getCopiesCount() == 0) {
            return log; // no replica reports an end
        }
        return log.toBuilder().setNext(records(log.getName()).offsets().next()).build();
    }

    @Override
    public void listLogs(ListLogsRequest request, StreamObserver<ListLogsResponse> call) {
        var all = ListLogsResponse.newBuilder().setIsStale(isStale.get()).setHidden(hidden.get());
        logs.values().stream()
                .filter(log -> !request.getAcceptsStale() || !latest.contains(log.getName()))
                .forEach(log -> all.addLogs(withEnd(log)));
        respond(call, all.build());
    }

    @Override
    public void describeLog(DescribeLogRequest request, StreamObserver<LogInfo> call) {
        respond(call, info());
    }

    @Override
    public void createLog(CreateLogRequest request, StreamObserver<LogInfo> call) {
        create(LOG.get(), request);
        respond(call, info().toBuilder().setKnowsSettings(true).build());
    }

    // As on a real node, the retry of a slow creation succeeds.
    private synchronized void create(String name, CreateLogRequest request) {
        if (creations.contains(request.getRequestId())) {
            return;
        }
        if (logs.containsKey(name)) {
            throw Status.ALREADY_EXISTS.withDescription("it exists").asRuntimeException();
        }
        creations.add(request.getRequestId());
        var settings = new TreeMap<>(request.getSettingsMap());
        changes.add("create %s %s %s".formatted(name, request.getPartitions(), settings));
        add(name).change(name, log -> log.addCopies(CopyInfo.newBuilder().setNode("a")));
    }

    @Override
    public void deleteLog(DeleteLogRequest request, StreamObserver<DeleteLogResponse> call) {
        changes.add("delete " + LOG.get());
        respond(call, DeleteLogResponse.getDefaultInstance());
    }

    @Override
    public void moveLog(MoveLogRequest request, StreamObserver<LogInfo> call) {
        changes.add("move " + LOG.get());
        respond(call, info());
    }

    @Override
    public void recoverLog(RecoverLogRequest request, StreamObserver<LogInfo> call) {
        changes.add("recover " + LOG.get());
        long end = records(LOG.get()).offsets().next();
        change(LOG.get(), log -> log.setRecoveredEnd(end));
        respond(call, info());
    }

    @Override
    public void deletePosition(
            DeletePositionRequest request, StreamObserver<DeletePositionResponse> call) {
        positions(LOG.get()).remove(request.getName());
        respond(call, DeletePositionResponse.getDefaultInstance());
    }

    @Override
    public void configureLog(ConfigureLogRequest request, StreamObserver<LogInfo> call) {
        var log = info().toBuilder().setKnowsSettings(true).setRetention(request.getRetention());
        request.getDeletedSettingsList().forEach(log::removeSettings);
        respond(call, log.putAllSettings(request.getSettingsMap()).build());
    }

    @Override
    public void trimLog(TrimLogRequest request, StreamObserver<GetOffsetsResponse> call) {
        if (request.getOffset() > 0) {
            changes.add("trim %s %s".formatted(LOG.get(), request.getOffset()));
        }
        var left = GetOffsetsResponse.newBuilder().setFirst(request.getOffset());
        respond(call, left.setNext(info().getNext()).build());
    }

    @Override
    public void getServers(GetServersRequest request, StreamObserver<GetServersResponse> call) {
        service().getServers(request, call);
    }

    @Override
    public void produce(ProduceRequest request, StreamObserver<ProduceResponse> call) {
        service().produce(request, call);
    }

    @Override
    public StreamObserver<ProduceRequest> produceStream(StreamObserver<ProduceResponse> call) {
        return service().produceStream(call);
    }

    @Override
    public void consume(ConsumeRequest request, StreamObserver<ConsumeResponse> call) {
        service().consume(request, call);
    }

    @Override
    public void consumeStream(ConsumeRequest request, StreamObserver<ConsumeResponse> call) {
        service().consumeStream(request, call);
    }

    @Override
    public void getOffsets(GetOffsetsRequest request, StreamObserver<GetOffsetsResponse> call) {
        service().getOffsets(request, call);
    }

    @Override
    public void savePosition(
            SavePositionRequest request, StreamObserver<SavePositionResponse> call) {
        positions(LOG.get()).put(request.getName(), request.getOffset());
        respond(call, SavePositionResponse.getDefaultInstance());
    }

    @Override
    public void getPosition(GetPositionRequest request, StreamObserver<GetPositionResponse> call) {
        var found = GetPositionResponse.newBuilder();
        Optional.ofNullable(positions(LOG.get()).get(request.getName()))
                .ifPresent(found::setOffset);
        respond(call, found.build());
    }

    @Override
    public void listPositions(
            ListPositionsRequest request, StreamObserver<ListPositionsResponse> call) {
        var all = ListPositionsResponse.newBuilder();
        positions(LOG.get())
                .forEach((name, offset) ->
                        all.addPositionsBuilder().setName(name).setOffset(offset));
        respond(call, all.build());
    }

    @Override
    public void listGroups(ListGroupsRequest request, StreamObserver<ListGroupsResponse> call) {
        respond(call, ListGroupsResponse.newBuilder().addAllGroups(groups).build());
    }

    @Override
    public void resetGroup(ResetGroupRequest request, StreamObserver<ResetGroupResponse> call) {
        changes.add("reset %s %s %s".formatted(request.getGroup(), LOG.get(), request.getOffset()));
        respond(call, ResetGroupResponse.getDefaultInstance());
    }

    @Override
    public void deleteGroup(DeleteGroupRequest request, StreamObserver<DeleteGroupResponse> call) {
        changes.add("delete %s %s".formatted(request.getGroup(), request.getLogsList()));
        respond(call, DeleteGroupResponse.getDefaultInstance());
    }

    private static <R> void respond(StreamObserver<R> call, R response) {
        call.onNext(response);
        call.onCompleted();
    }

    @Override
    public void close() {
        server.close();
    }

    private final class Naming implements ServerInterceptor {

        @Override
        public <Q, R> ServerCall.Listener<Q> interceptCall(
                ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
            String log =
                    Objects.requireNonNullElse(
                            headers.get(headers.containsKey(COMMITTED) ? COMMITTED : HEADER), "");
            String name = call.getMethodDescriptor().getBareMethodName() + " " + log;
            calls.add(name);
            Status failure = failures.get(name);
            if (failure != null) {
                call.close(failure.withDescription("as scripted"), new Metadata());
                return new ServerCall.Listener<>() {};
            }
            return Contexts.interceptCall(
                    Context.current().withValue(LOG, log), call, headers, next);
        }
    }
}
