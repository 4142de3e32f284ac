package proglog.course.broker;

import java.util.List;
import java.util.function.Consumer;

/// The reader's bank in the simulator. Holds no state.
final class TellerScenes {

    static final List<Scene> SCENES =
            List.of(
                    new Scene(
                            "one-teller",
                            Bank.LAYOUT,
                            TellerScenes::oneTeller,
                            Blow.CRASH,
                            Blow.DELAY),
                    new Scene("cancelled", Bank.LAYOUT, TellerScenes::cancelled),
                    new Scene("idle-teller", Bank.LAYOUT, TellerScenes::idleTeller),
                    new Scene("fenced-teller", Bank.LAYOUT, TellerScenes::fencedTeller),
                    new Scene("two-tellers", Bank.LAYOUT, TellerScenes::twoTellers, Blow.DELAY),
                    new Scene("busy-bank", Bank.on(4), TellerScenes::busyBank, Blow.STORM));

    private TellerScenes() {}

    private static Consumer<Witness> teller(Run run, String name) {
        return client -> {
            run.world.broker.teller(client, client.program(), "teller-" + name);
            Breach.require(
                    run.claims.stream().anyMatch(claim -> claim.hasFenced(client.program())),
                    "The teller `%s` returns, and has not been told FENCED.".formatted(name),
                    "It goes on after ABORTED, and when there is nothing to do.");
        };
    }

    private static Witness customer(Run run) {
        return new Witness(run, Program.directed(run.world, Run.AUDITOR, "A customer"));
    }

    // A second look, after every zombie has woken and has had time to do harm.
    private static void audit(Run run) {
        Bank bank = new Bank(run.auditor().silent());
        run.eventually(bank::unfinished);
        run.calm();
        run.world.pass(TransactionChecks.MARKER_TICKS);
        run.eventually(bank::unfinished);
    }

    private static void oneTeller(Run run) {
        customer(run).send(Bank.TRANSFERS, "1", "ann eve 30");
        run.keepRunning("p", teller(run, "p"));
        audit(run);
    }

    private static void cancelled(Run run) {
        Witness customer = customer(run);
        Producer producer = customer.producer("customer");
        producer.send(Bank.TRANSFERS, "ann", "ann eve 99");
        producer.abort();
        run.world.pass(TransactionChecks.MARKER_TICKS);
        run.keepRunning("p", teller(run, "p"));
        audit(run);
        for (int amount = 1; amount <= Broker.PAGE_ITEMS + 1; amount++) {
            customer.send(Bank.TRANSFERS, "ann", "ann bob " + amount);
        }
        audit(run);
    }

    private static void idleTeller(Run run) {
        Program teller = run.start("p", teller(run, "p"));
        run.world.pass(20);
        long before = teller.calls();
        run.pass(100);
        long calls = teller.calls() - before;
        String advice = "Sleep for 5 to 20 ticks after a round that finds nothing.";
        Breach.require(
                calls <= 150,
                "An idle teller makes %s calls in 100 ticks, and the budget is 150."
                        .formatted(calls),
                advice);
        Bank bank = new Bank(run.auditor().silent());
        for (int amount = 1; amount <= 3; amount++) {
            customer(run).send(Bank.TRANSFERS, "ann", "ann eve " + amount);
            run.pass(30 + TransactionChecks.MARKER_TICKS);
            Breach.require(
                    bank.unfinished().isEmpty(),
                    "An idle teller keeps a new transfer waiting.",
                    advice);
        }
    }

    private static void fencedTeller(Run run) {
        Program teller = run.start("p", teller(run, "p"));
        run.pass(20);
        run.client("q").producer("teller-p");
        customer(run).send(Bank.TRANSFERS, "ann", "ann eve 30");
        run.pass(40);
        Breach.require(
                !teller.isRunning(),
                "A teller goes on, though its name has a later producer.",
                "Take one producer, of the given name, and return after FENCED.");
    }

    // The second teller comes when an accident has made the first one a zombie.
    private static void twoTellers(Run run) {
        customer(run).send(Bank.TRANSFERS, "eve", "eve ann 30");
        run.keepRunning("p", teller(run, "p"));
        run.world.pass(10);
        run.nemesis.end();
        Program second = run.start("q", teller(run, "q"));
        run.eventually(new Bank(run.auditor().silent())::unfinished);
        run.tell("`q` is switched off.");
        second.crash();
        audit(run);
    }

    private static void busyBank(Run run) {
        List.of("p", "q").forEach(name -> run.keepRunning(name, teller(run, name)));
        Witness customer = run.client("customer");
        Bank bank = new Bank(run.auditor().silent());
        for (int amount = 1; amount <= 8; amount++) {
            customer.send(
                    Bank.TRANSFERS,
                    String.valueOf(amount),
                    (amount % 3 == 0 ? "eve ann " : "ann eve ") + amount);
            if (amount % 4 == 2) {
                run.client("operator")
                        .move(amount == 2 ? "ledger-0" : "transfers-1", List.of("b", "c", "d"));
            }
            run.world.pass(5);
            var _ = bank.unfinished(); // so that a story ends soon after the harm
        }
        audit(run);
    }
}
