package proglog.security;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/// A model and a policy, written by a test.
record AccessListFiles(Path model, Path policy) {

    /// The shipped model.
    static final String PLAIN = shipped("model.conf");

    /// The shipped model with roles.
    static final String ROLES =
            PLAIN.replace("[policy_effect]", "[role_definition]\ng = _, _\n\n[policy_effect]")
                    .replace("r.sub == p.sub", "g(r.sub, p.sub)");

    /// The shipped model with effects: a line that denies overrides lines that allow.
    static final String EFFECTS =
            PLAIN.replace("p = sub, obj, act", "p = sub, obj, act, eft")
                    .replace(
                            "e = some(where (p.eft == allow))",
                            "e = some(where (p.eft == allow)) && !some(where (p.eft == deny))");

    /// The shipped model with patterns.
    static final String PATTERNS =
            PLAIN.replace("r.sub == p.sub", "regexMatch(r.sub, p.sub)")
                    .replace("r.act == p.act", "keyMatch(r.act, p.act)");

    static AccessListFiles in(Path directory, String model, String... policies) throws IOException {
        AccessListFiles files =
                new AccessListFiles(
                        directory.resolve("model.conf"), directory.resolve("policy.csv"));
        Files.writeString(files.model, model);
        files.write(policies);
        return files;
    }

    void write(String... policies) throws IOException {
        Files.writeString(policy, String.join("\n", policies) + "\n");
    }

    /// An authorizer that reloads only when told to, so that it logs nothing after the test.
    CasbinAuthorizer open() throws IOException {
        return CasbinAuthorizer.open(model, policy, Duration.ofDays(1));
    }

    static String shipped(String name) {
        try {
            return Files.readString(Path.of("../ch05-security/acl", name));
        } catch (IOException missing) {
            throw new AssertionError(missing);
        }
    }
}
