package proglog.course.http;

import java.util.List;
import java.util.function.Supplier;
import proglog.course.Log;

/// Checks of chapter 1, in groups, for a later log that must keep the same rules.
public enum LogRules {
    /// Offsets, and records that never change.
    RECORDS,
    /// Readers see a batch whole or not at all.
    BATCHES,
    /// An append or an interrupt wakes a reader, and nothing else does.
    WAKE_UPS,
    /// A wait lasts as long as it should.
    TIMEOUTS;

    private interface Check<T> {
        void on(T checks) throws Exception;
    }

    /// Throws a story if one of the new, empty `logs` breaks a rule of this group.
    public void check(Supplier<Log> logs) throws Exception {
        switch (this) {
            case RECORDS ->
                    lists(
                            logs,
                            List.of(
                                    ListChecks::hasNothingAtOtherOffsets,
                                    ListChecks::keepsARecordWhenItsWriterChangesTheArray,
                                    ListChecks::keepsARecordWhenAReaderChangesTheArray,
                                    ListChecks::sharesNoRecordsWithAnotherLog));
            case BATCHES -> LockChecks.raceWithBatches(logs.get(), 3);
            case WAKE_UPS ->
                    waits(
                            logs,
                            List.of(
                                    WaitChecks::wakesEveryReader,
                                    WaitChecks::wakesTheReadersOfAWholeBatch,
                                    WaitChecks::endsTheWaitOfAnInterruptedThread,
                                    WaitChecks::sleepsWhileNothingHappens,
                                    WaitChecks::isWokenByTheAppendAndNotByATimer));
            case TIMEOUTS ->
                    waits(
                            logs,
                            List.of(
                                    WaitChecks::returnsFalseWhenTheTimeIsUp,
                                    WaitChecks::goesOnWaitingForALaterOffset,
                                    WaitChecks::wakesAReaderAfterOthersHaveGivenUp,
                                    WaitChecks::keepsItsTimeoutWhileOtherRecordsArrive,
                                    WaitChecks::missesNoAppendThatComesAsItBeginsToWait));
        }
    }

    private static void lists(Supplier<Log> logs, List<Check<ListChecks>> checks) throws Exception {
        for (Check<ListChecks> check : checks) {
            check.on(
                    new ListChecks() {
                        @Override
                        protected Log newLog() {
                            return logs.get();
                        }
                    });
        }
    }

    private static void waits(Supplier<Log> logs, List<Check<WaitChecks>> checks) throws Exception {
        for (Check<WaitChecks> check : checks) {
            WaitChecks fresh =
                    new WaitChecks() {
                        @Override
                        protected Log newLog() {
                            return logs.get();
                        }
                    };
            try {
                check.on(fresh);
            } finally {
                fresh.endThreads();
            }
        }
    }
}
