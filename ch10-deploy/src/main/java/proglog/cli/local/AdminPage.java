package proglog.cli.local;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import proglog.cli.node.ConsoleToken;
import proglog.cli.node.LocalNode;

/// A response of a local node's admin port. Immutable.
record AdminPage(int status, String text) {

    /// Asks with the cluster's token. Empty if `node` does not respond.
    static Optional<AdminPage> of(LocalNode node, String path, Duration timeout) {
        try {
            return Optional.of(get(node, path, timeout, new ConsoleToken(node.cluster()).read()));
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    /// Whether `node` shows its state to a request without a credential.
    static boolean admitsAnyone(LocalNode node, Duration timeout) {
        try {
            return get(node, "/console/state", timeout, Optional.empty()).isOk();
        } catch (IOException _) {
            return false;
        }
    }

    private static AdminPage get(
            LocalNode node, String path, Duration timeout, Optional<String> token)
            throws IOException {
        URI address = URI.create(node.console() + path);
        // A proxy would see the token.
        var request = (HttpURLConnection) address.toURL().openConnection(Proxy.NO_PROXY);
        request.setInstanceFollowRedirects(false);
        request.setConnectTimeout((int) timeout.toMillis());
        request.setReadTimeout((int) timeout.toMillis());
        token.ifPresent(one -> request.setRequestProperty("Authorization", "Bearer " + one));
        int status = request.getResponseCode();
        try (InputStream body =
                status < 400 ? request.getInputStream() : request.getErrorStream()) {
            return new AdminPage(
                    status,
                    body == null ? "" : new String(body.readAllBytes(), StandardCharsets.UTF_8));
        }
    }

    boolean isOk() {
        return status == HttpURLConnection.HTTP_OK;
    }

    boolean isDenied() {
        return status == HttpURLConnection.HTTP_UNAUTHORIZED
                || status == HttpURLConnection.HTTP_FORBIDDEN;
    }
}
