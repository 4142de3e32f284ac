package proglog.cli.local;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.Console;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import proglog.grpc.cli.Terminal;
import proglog.kafka.network.UsersFile;

/// Reads a new password from a prompt, or from standard input if that is not a terminal.
final class PasswordInput {

    private static final String UNDECODABLE = "\uFFFD";

    private PasswordInput() {}

    static String read(String user, InputStream in) throws IOException {
        // There is a console only if both input and output are a terminal.
        Optional<Console> console =
                Optional.ofNullable(System.console()).filter(Console::isTerminal);
        if (console.isEmpty() && Terminal.isTerminal(0) && in.available() == 0) {
            throw new IllegalArgumentException(
                    "the prompt cannot hide the password while the output is redirected; pipe the"
                            + " password into the command");
        }
        String password = console.isPresent() ? prompt(console.get(), user) : line(in);
        if (password.contains(UNDECODABLE)) {
            throw new IllegalArgumentException("the password is not UTF-8 text");
        }
        return password;
    }

    private static String prompt(Console console, String user) {
        String password = text(console.readPassword("New password for %s: ", user));
        if (!password.isEmpty() && !password.equals(text(console.readPassword("Again: ")))) {
            throw new IllegalArgumentException("the passwords differ; nothing was changed");
        }
        return password;
    }

    private static String text(char @Nullable [] typed) {
        return typed == null ? "" : new String(typed);
    }

    // Editors and shells add a byte-order mark and a line's end. Spaces belong to the password.
    // The input may stay open after the line, as under ssh. More text that has arrived with the
    // line makes the password invalid.
    private static String line(InputStream in) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (int next; bytes.size() < 8 * UsersFile.PASSWORD_BYTES && (next = in.read()) >= 0; ) {
            bytes.write(next);
            if (next == '\n' && in.available() == 0) {
                break;
            }
        }
        return bytes.toString(UTF_8).replaceFirst("\\A\uFEFF", "").replaceFirst("\\r?\\n\\z", "");
    }
}
