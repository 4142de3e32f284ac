package proglog.security;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/// An [Authorizer] with a model and a policy in Casbin's format. It reloads the files when they
/// change. Thread-safe.
///
/// Both files must be valid at startup. If a later change is invalid, the old rules stay in effect
/// and a log line says why: a typo, or a half-written file, must neither stop a running server nor
/// open it to everyone. So after revoking a permission, check that the server log reports the
/// reload.
public final class CasbinAuthorizer implements Authorizer, AutoCloseable {

    private final ReloadedFiles<Rules> rules;

    private CasbinAuthorizer(ReloadedFiles<Rules> rules) {
        this.rules = rules;
    }

    /// Reads both files, and checks them for changes every second from then on. Throws an
    /// `IOException` that names the file if one is missing, empty or invalid.
    public static CasbinAuthorizer open(Path model, Path policy) throws IOException {
        return open(model, policy, ReloadedFiles.PERIOD);
    }

    static CasbinAuthorizer open(Path model, Path policy, Duration period) throws IOException {
        AtomicLong readings = new AtomicLong();
        return new CasbinAuthorizer(
                ReloadedFiles.open(
                        List.of(model, policy),
                        contents -> parse(contents, model, policy, readings.incrementAndGet()),
                        period));
    }

    private static Rules parse(FileContents contents, Path model, Path policy, long reading)
            throws IOException {
        AccessModel rules = AccessModel.parse(model, text(contents, model));
        List<String> lines = PolicyParser.parse(policy, text(contents, policy), rules);
        return new Rules(reading, rules.engine(lines));
    }

    private static String text(FileContents contents, Path file) throws IOException {
        String text = contents.text(file);
        if (text.isBlank()) {
            throw AccessListException.of(file, "the file is empty");
        }
        // A comment may use a legacy encoding. Guessing the encoding of a name could grant
        // permissions to the wrong client.
        if (text.lines()
                .filter(line -> !line.strip().startsWith("#") && !line.startsWith("\"#"))
                .anyMatch(line -> line.contains(FileContents.UNREADABLE) || line.contains("\0"))) {
            throw AccessListException.of(file, "not UTF-8 text");
        }
        return text;
    }

    @Override
    public boolean permits(Subject subject, String object, Action action) {
        return rules.current().permit(subject, object, action);
    }

    @Override
    public boolean denies(Subject subject, String object, Action action) {
        return rules.current().deny(subject, object, action);
    }

    @Override
    public List<AclEntry> entries() {
        return rules.current().entries();
    }

    @Override
    public long generation() {
        return rules.current().generation();
    }

    /// Whether the rules in effect match the files; false after an invalid change.
    boolean isNewest() {
        return rules.isNewest();
    }

    /// Checks the files for changes now.
    void reload() {
        rules.check();
    }

    Rules current() {
        return rules.current();
    }

    /// Stops checking the files. The rules stay in effect.
    @Override
    public void close() {
        rules.close();
    }
}
