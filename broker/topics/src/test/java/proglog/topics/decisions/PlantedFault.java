package proglog.topics.decisions;

import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.tools.ToolProvider;

/// A fault that is put into the core on purpose, to show that the simulator finds it. The changed
/// source file is compiled into a directory of its own, so the core has no switch for it.
enum PlantedFault {
    /// Commit 15abaa42 has fixed it.
    A_TICKET_COUNTS_WITHOUT_ITS_LOG(
            "FileView", "&& (hasLog || isUnopened)", "", "opens as a voter without"),
    /// Commit 3bfe7471 has fixed it.
    A_LEADER_THAT_IS_CUT_OFF_WAITS_FOR_RAFTS_TIMER(
            "OpenReplica", "view.now >= quorumNanos", "false", "although it is cut off"),
    /// Commit a8e14c4a has fixed it.
    THE_FIRST_ELECTION_WAITS_FOR_NO_REPLICA(
            "OpenReplica",
            "(isNew(term) && view.report(one).isPresent())",
            "false",
            "terms without any fault"),
    /// It has kept `torture-idle` from recovering beside a busy core.
    ONLY_A_QUICK_BARRIER_BRINGS_A_REPLICA_IN_SYNC(
            "OpenReplica", "hasPassedBarrier = true;", "", "is not whole"),
    A_TICKET_ON_THE_DISK_GIVES_THE_BIRTHRIGHT(
            "Birth",
            "drawn != 0 && opening.replica().getTicket() == drawn &&",
            "",
            "is born a second time"),
    A_FENCED_REPLICA_OPENS(
            "FilePlan",
            "isClaimed && replica.getPhase() != Phase.PHASE_FENCED",
            "isClaimed",
            "opens as a voter without"),
    FILES_ARE_JUDGED_BEFORE_THE_CATALOGUE_IS_CURRENT(
            "Chores", "view.isCurrent && !hasListed", "!hasListed", "deleted the last copy"),
    A_NODE_THAT_GOES_DOWN_WAKES_NO_REPLICA(
            "NodeCore",
            "if (!before.map(NodeCore::condition)",
            "if (now.isPresent() && !before.map(NodeCore::condition)",
            "has been quiescent for"),
    A_FAILED_STEP_IS_NOT_RETRIED(
            "Lifecycle", "agenda.setAlarm(id, retryNanos);", "", "is not whole"),
    FILES_OF_A_PARTITION_THAT_WAS_DELETED_MEANWHILE_STAY(
            "Chores",
            "private boolean hasListed;",
            "private boolean hasListed = true;",
            "keeps the files"),
    A_FAILED_MEMBER_STAYS_OPEN(
            "NodeCore", "one -> one.takeOutOfService(why)", "Lifecycle::markDirty", "is not whole"),
    A_FAILED_CLOSE_COUNTS_AS_DONE(
            "Lifecycle",
            "fail(reason); takeOutOfService(reason);",
            "fail(reason);",
            "on an open replica"),
    A_FOUNDER_THAT_LEAVES_NEVER_CLAIMS("FilePlan", "|| isNewFounder(replica)", "", "has no leader"),
    A_SEED_WITHOUT_ENTRIES_WAITS_FOR_FILES(
            "FileView", "|| seed.getMayBeEmpty()", "", "has no leader"),
    A_RECOVERED_NODE_GETS_NO_LEADERSHIP_BACK(
            "NodeCore",
            "markDirty(agenda.interimLeaders());",
            "",
            "in place of the preferred leader");

    // From the tests' classes, because a JVM that several modules share has another directory.
    private static final Path SOURCES =
            Path.of(
                            URI.create(
                                    PlantedFault.class
                                            .getProtectionDomain()
                                            .getCodeSource()
                                            .getLocation()
                                            .toString()))
                    .resolve("../../src/main/java/proglog/topics/decisions");

    private final String file;
    private final String right;
    private final String wrong;
    private final String symptom;

    PlantedFault(String type, String right, String wrong, String symptom) {
        this.file = type + ".java";
        this.right = right;
        this.wrong = wrong;
        this.symptom = symptom;
    }

    /// A part of the message with which the simulator fails.
    String symptom() {
        return symptom;
    }

    /// The source file with the fault. Line breaks and indentation do not matter to the search.
    String source() throws IOException {
        Pattern code =
                Pattern.compile(
                        Arrays.stream(right.split(" ", -1))
                                .map(Pattern::quote)
                                .collect(Collectors.joining("\\s+")));
        String source = Files.readString(SOURCES.resolve(file));
        long found = code.matcher(source).results().count();
        if (found != 1) {
            throw new IllegalStateException(
                    "%s has '%s' %s times, must be once: adapt PlantedFault.%s"
                            .formatted(file, right, found, name()));
        }
        return code.matcher(source).replaceFirst(Matcher.quoteReplacement(wrong));
    }

    /// Runs the simulator on the faulty core, and returns the first failure or an empty text.
    String search(Path scratch, Duration patience)
            throws IOException, ReflectiveOperationException {
        String source = Files.writeString(scratch.resolve(file), source()).toString();
        if (ToolProvider.getSystemJavaCompiler()
                        .run(
                                null,
                                null,
                                null,
                                "-proc:none",
                                "-cp",
                                classPath(),
                                "-d",
                                scratch.toString(),
                                source)
                != 0) {
            throw new IllegalStateException(name() + " does not compile");
        }
        try (FaultyClasses classes = new FaultyClasses(scratch)) {
            return (String)
                    classes.loadClass(Simulator.class.getName())
                            .getMethod("search", boolean.class, Duration.class)
                            .invoke(
                                    null,
                                    this == ONLY_A_QUICK_BARRIER_BRINGS_A_REPLICA_IN_SYNC,
                                    patience);
        }
    }

    private static String classPath() {
        return System.getProperty("java.class.path");
    }

    /// Loads the module and its tests anew, except the generated messages. The classes of a package
    /// see each other's hidden members only within one loader, and other packages use the core's
    /// types.
    private static final class FaultyClasses extends URLClassLoader {

        FaultyClasses(Path faulty) throws IOException {
            super(
                    new URL[] {
                        faulty.toUri().toURL(), origin(NodeCore.class), origin(Simulator.class)
                    },
                    PlantedFault.class.getClassLoader());
        }

        private static URL origin(Class<?> type) {
            return type.getProtectionDomain().getCodeSource().getLocation();
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (!name.startsWith("proglog.topics.") || name.startsWith("proglog.topics.v1.")) {
                return super.loadClass(name, resolve);
            }
            synchronized (getClassLoadingLock(name)) {
                Class<?> loaded = findLoadedClass(name);
                return loaded != null ? loaded : findClass(name);
            }
        }
    }
}
