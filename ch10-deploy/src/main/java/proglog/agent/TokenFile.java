package proglog.agent;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.http.Request;

/// A file with a bearer token. It is read for each request, so a new token ends the old one at
/// once. No message contains the token. Immutable.
record TokenFile(Setting setting, Path path) {

    private static final Logger logger = LoggerFactory.getLogger(TokenFile.class);
    private static final Pattern TOKEN = Pattern.compile("[-A-Za-z0-9._~+/=]{22,512}");
    private static final Pattern BEARER = Pattern.compile("(?i)Bearer +(\\S+)");

    /// Whether `request` has the token. None has while the file is missing or invalid.
    boolean isIn(Request request) {
        Matcher given = BEARER.matcher(request.header("authorization"));
        try {
            // The comparison's time depends only on the length of its first argument.
            return given.matches()
                    && MessageDigest.isEqual(
                            given.group(1).getBytes(StandardCharsets.UTF_8), read());
        } catch (IOException invalid) {
            logger.warn("no token is accepted: {}", invalid.getMessage());
            return false;
        }
    }

    /// The token. The exception says why the file has none.
    byte[] read() throws IOException {
        String advice = "; create a token with openssl rand -hex 16";
        if (!Files.isRegularFile(path) || !Files.isReadable(path)) {
            throw new IOException(
                    "%s %s is no file that the node may read%s"
                            .formatted(setting.key(), path, advice));
        }
        String token = Files.readString(path, StandardCharsets.ISO_8859_1).strip();
        if (!TOKEN.matcher(token).matches()) {
            throw new IOException(
                    "%s %s must have one line of 22 to 512 letters, digits and -._~+/=%s"
                            .formatted(setting.key(), path, advice));
        }
        return token.getBytes(StandardCharsets.US_ASCII);
    }
}
