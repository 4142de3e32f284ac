package proglog.course.broker;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import proglog.course.Log;
import proglog.course.StallWatch;
import proglog.storage.PortableFiles;

/// The bank in three processes, with a customer and an auditor in this one. For one thread only.
final class RealBank implements AutoCloseable {

    private static final int PATIENCE_SECONDS = 90;
    private static final int TICKS_BETWEEN_TRANSFERS = 5;
    private static final List<String> ACCOUNTS = List.of("ann", "eve", "bob", "joe");

    private final Class<?> main;
    private final Path directory;
    private final RealWorld.Charter charter;
    private final RealWorld world;
    private final Consumer<String> story;
    private final Map<String, Branch> branches = new ConcurrentHashMap<>();
    private final Thread cleaner = new Thread(this::remove, "bank-cleaner");
    private final Counter counter = new Counter();
    private int ordered;
    private boolean wantsAudit;
    private String verdict = "";
    private Optional<Breach> unfinished = Optional.empty();

    private RealBank(Broker broker, Class<?> main, Consumer<String> story) throws IOException {
        this.main = main;
        this.story = story;
        this.charter =
                new RealWorld.Charter(UUID.randomUUID().toString(), System.currentTimeMillis());
        this.world = RealWorld.open(broker, charter, RealBank::noFiles);
        this.directory = Files.createTempDirectory("bank-");
    }

    private static Log noFiles(String log) {
        throw new IllegalStateException("the desk has no replica of " + log);
    }

    /// Opens a bank whose nodes are not started yet. Its files last until it is closed.
    static RealBank open(Broker broker, Class<?> main, Consumer<String> story) throws IOException {
        RealBank bank = new RealBank(broker, main, story);
        Runtime.getRuntime().addShutdownHook(bank.cleaner);
        Program.start(bank.world, RealWorld.DESK, "The customer", bank::orderAndAudit);
        bank.watch();
        return bank;
    }

    // One program does both, so no transfer is under way during an audit.
    private void orderAndAudit(Program network) {
        BrokerClient client = world.broker.client(network);
        Bank bank = new Bank(client);
        Consumer<String> order =
                transfer -> {
                    client.send(Bank.TRANSFERS, transfer.split(" ", -1)[0], transfer);
                    ordered++;
                };
        while (true) {
            String from = ACCOUNTS.get(ordered % ACCOUNTS.size());
            int step = 1 + world.random.nextInt(ACCOUNTS.size() - 1);
            String to = ACCOUNTS.get((ordered + step) % ACCOUNTS.size());
            order.accept(from + " " + to + " " + (ordered + 1));
            counter.serve(order);
            do {
                network.sleep(TICKS_BETWEEN_TRANSFERS);
                unfinished = bank.unfinished();
            } while (wantsAudit && unfinished.isPresent());
            if (wantsAudit) {
                int stored = bank.transfers();
                Breach.require(
                        stored == ordered,
                        ordered + " transfers are acknowledged, and " + stored + " are stored.",
                        "Are chapters 3 and 8 still green?");
                String sum = bank.balances();
                verdict = "Each of the %s transfers is booked once. %s".formatted(ordered, sum);
                wantsAudit = false;
            }
        }
    }

    // Each process watches itself for a stall, and this one waits for the others.
    private void watch() {
        StallWatch.progress();
        branches.forEach((name, branch) -> {
            if (!branch.process().isAlive()) {
                Optional<String> words = branch.failure();
                Breach.require(
                        words.isEmpty(),
                        "`%s` has ended. %s".formatted(name, words.orElse("")),
                        "Are chapters 3 and 8 and all stages of this part green?");
                bury(name, "has died");
            }
        });
        world.afterTicks(2, this::watch);
    }

    void start(String name) throws IOException {
        if (!branches.containsKey(name)) {
            branches.put(name, Branch.start(main, name, directory, charter, world.port()));
        }
        long pid = Objects.requireNonNull(branches.get(name)).process().pid();
        story.accept("`%s` runs as process %s.".formatted(name, pid));
    }

    void kill(String name) {
        Branch branch = branches.get(name);
        if (branch == null) {
            story.accept("`%s` is not running.".formatted(name));
        } else {
            branch.kill();
            bury(name, "is killed");
        }
    }

    private void bury(String name, String how) {
        List<String> led =
                reports()
                        .filter(report -> report.node().equals(name))
                        .flatMap(report -> report.leads().stream())
                        .toList();
        story.accept("`%s` %s. It led %s.".formatted(name, how, led.isEmpty() ? "no log" : led));
        branches.remove(name);
        world.forget(name);
    }

    private Stream<RealWorld.Report> reports() {
        List<Long> pids = branches.values().stream().map(it -> it.process().pid()).toList();
        return world.reports().stream().filter(report -> pids.contains(report.pid()));
    }

    Log counter() {
        return counter;
    }

    boolean hasMajority() {
        return branches.size() >= 2;
    }

    /// Waits until a node leads the coordinator's log, and returns that node.
    String coordinator() {
        Predicate<RealWorld.Report> leads = report -> report.leads().contains(Layout.COORDINATOR);
        await(() -> reports().anyMatch(leads));
        return reports().filter(leads).findFirst().orElseThrow().node();
    }

    /// Waits until the customer has ordered some more transfers.
    void trade() {
        int goal = ordered + ACCOUNTS.size();
        await(() -> ordered >= goal);
    }

    /// Holds the customer back until the tellers have booked all transfers, and tells the balances.
    void audit() {
        trade();
        wantsAudit = true;
        await(() -> !wantsAudit);
        story.accept(verdict);
    }

    private void await(BooleanSupplier done) {
        if (!runUntil(done, Duration.ofSeconds(PATIENCE_SECONDS))) {
            story.accept(PATIENCE_SECONDS + " seconds pass.");
            String advice = "Are two of its processes running, and are chapters 3 and 8 green?";
            throw unfinished.filter(_ -> wantsAudit).orElse(new Breach("The bank stalls.", advice));
        }
    }

    /// Returns false if `most` passes first.
    boolean runUntil(BooleanSupplier done, Duration most) {
        long end = world.millis() + most.toMillis();
        world.runUntil(() -> done.getAsBoolean() || world.millis() >= end);
        return done.getAsBoolean();
    }

    private void remove() {
        List<Branch> running = List.copyOf(branches.values());
        branches.clear();
        running.forEach(Branch::kill);
        try {
            PortableFiles.deleteTree(directory);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        if (Runtime.getRuntime().removeShutdownHook(cleaner)) {
            try (world) {
                remove();
            }
        }
    }
}
