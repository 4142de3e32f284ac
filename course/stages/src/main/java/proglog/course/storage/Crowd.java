package proglog.course.storage;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import proglog.course.disk.Faults;

/// Threads that use one log at the same time.
final class Crowd {

    private static final int THREADS = 4;
    private static final int ROUNDS = 30;
    private static final int MOST_RIVALS = 16;

    private Crowd() {}

    /// Lets threads overtake each other at each call of the disk, and then append and read as fast
    /// as they can. Then verifies the log, and opens it again.
    static void appendAndRead(Subject subject, String advice) {
        try (Run run = subject.onNewDisk(advice)) {
            run.open();
            run.append("first");
            overtake(run, "append", _ -> run.append(StorageChecks.value(1, 300), "a second value"));
            overtake(
                    run,
                    "next append",
                    pause -> run.append(values -> pausing(values, pause), "a third value"));
            overtake(run, "read", _ -> run.verify(1));
            run.verify();
            subject.verify(run.now().killed(), advice);
            IntStream.range(0, THREADS)
                    .mapToObj(thread -> Caller.start(() -> appendAndRead(run, "thread " + thread)))
                    .toList()
                    .forEach(Caller::result);
            run.verify();
            subject.verify(run.now().killed(), advice);
            run.stop();
        }
    }

    /// Makes a call. After each of its calls of the disk, a rival reads and appends as far as it
    /// can.
    private static void overtake(Run run, String name, Consumer<Runnable> call) {
        Thread slow = Thread.currentThread();
        List<Caller<Boolean>> rivals = new ArrayList<>();
        run.history().say("The %s is paused at each step, and other threads run.".formatted(name));
        Runnable pause =
                () -> {
                    if (Thread.currentThread().equals(slow) && rivals.size() < MOST_RIVALS) {
                        String value = "rival " + rivals.size() + " of the " + name;
                        rivals.add(
                                Caller.start(() -> {
                                    run.verify(0);
                                    run.append(value);
                                    return true;
                                }));
                        rivals.getLast().awaitBlocked();
                    }
                };
        run.disk().faults().preempt(pause);
        call.accept(pause);
        run.disk().faults().preempt(() -> {});
        rivals.forEach(Caller::result);
    }

    /// Pauses the thread that asks for the number of values, as it does to write and to publish
    /// them.
    private static List<byte[]> pausing(List<byte[]> values, Runnable pause) {
        return new AbstractList<>() {
            @Override
            public byte[] get(int index) {
                return values.get(index);
            }

            @Override
            public int size() {
                pause.run();
                return values.size();
            }
        };
    }

    private static boolean appendAndRead(Run run, String name) {
        for (int round = 0; round < ROUNDS; round++) {
            run.append(name + ", " + round + "a", name + ", " + round + "b");
            run.verify(0);
            run.verify(run.history().end() - 1);
        }
        return true;
    }

    /// Appends each value in a thread of its own. The first sync lasts until all threads wait.
    /// Returns for each value whether it was acknowledged.
    static List<Boolean> appendDuringASync(Run run, List<String> values) {
        Faults faults = run.disk().faults();
        faults.holdSyncs(1);
        List<Caller<Boolean>> callers = new ArrayList<>();
        for (String value : values) {
            if (callers.size() == 1) {
                run.history()
                        .say(
                                "The sync for %s is slow. Meanwhile %s more threads call append."
                                        .formatted(
                                                History.quoted(values.getFirst()),
                                                values.size() - 1));
            }
            callers.add(Caller.start(() -> run.tryAppend(value)));
            if (callers.size() == 1) {
                callers.getFirst().awaitOrDone(faults::holdsASync);
            }
            callers.getLast().awaitBlocked();
        }
        faults.releaseSyncs();
        return callers.stream().map(Caller::result).toList();
    }

    /// How many syncs the log makes for one append in each of so many threads.
    static long syncsFor(Run run, int threads) {
        long before = run.syncs();
        List<String> values = IntStream.range(0, threads).mapToObj(i -> "record " + i).toList();
        if (appendDuringASync(run, values).contains(false)) {
            throw run.story("An append fails on a disk that works.");
        }
        return run.syncs() - before;
    }
}
