package proglog.agent;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import proglog.security.PrincipalName;
import proglog.security.Subject;

/// The bearer tokens that the admin port accepts. Immutable.
///
/// @param adminFile has the token whose holder acts as `principal`
/// @param metricsFile has the token whose holder may read health and metrics
public record AdminTokens(Optional<Path> adminFile, Subject principal, Optional<Path> metricsFile) {

    static AdminTokens of(Configuration settings) {
        return new AdminTokens(
                file(settings, Setting.ADMIN_TOKEN_FILE),
                principal(settings),
                file(settings, Setting.METRICS_TOKEN_FILE));
    }

    private static Optional<Path> file(Configuration settings, Setting setting) {
        return Optional.of(settings.text(setting)).filter(text -> !text.isEmpty()).map(Path::of);
    }

    private static Subject principal(Configuration settings) {
        Setting setting = Setting.ADMIN_TOKEN_PRINCIPAL;
        String name = settings.text(setting);
        settings.require(
                name.equals(setting.fallback())
                        || file(settings, Setting.ADMIN_TOKEN_FILE).isPresent(),
                setting,
                "left out without admin-token-file");
        // A distinguished name belongs to a certificate, and rules for it would not apply.
        settings.require(
                !name.contains("=") && !name.matches("User:[* ]*"),
                setting,
                "the name of one principal, such as root");
        return PrincipalName.subject(name);
    }

    Optional<TokenFile> admin() {
        return adminFile.map(path -> new TokenFile(Setting.ADMIN_TOKEN_FILE, path));
    }

    Optional<TokenFile> metrics() {
        return metricsFile.map(path -> new TokenFile(Setting.METRICS_TOKEN_FILE, path));
    }

    /// Fails if a file has no valid token.
    void requireValid() throws IOException {
        for (TokenFile file : Stream.concat(admin().stream(), metrics().stream()).toList()) {
            var _ = file.read();
        }
    }
}
