package proglog.learn;

import java.io.IOException;
import java.io.Reader;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Consumer;
import proglog.launcher.Turn;

/// What `./learn` remembers from one command to the next, in a file. For one thread only.
final class Progress {

    private final Path file;

    Progress(Path memory) {
        this.file = memory.resolve("progress.properties");
    }

    Optional<String> get(String key) {
        return Optional.ofNullable(read().getProperty(key));
    }

    void put(String key, String value) {
        change(all -> all.setProperty(key, value));
    }

    void remove(String key) {
        if (get(key).isPresent()) {
            change(all -> all.remove(key));
        }
    }

    private void change(Consumer<Properties> change) {
        try (Turn _ = Turn.take(file.resolveSibling(""), "write")) {
            Properties all = read();
            change.accept(all);
            write(all);
        }
    }

    private Properties read() {
        Properties all = new Properties();
        if (Files.exists(file)) {
            try (Reader reader = Files.newBufferedReader(file)) {
                all.load(reader);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return all;
    }

    private void write(Properties all) {
        StringWriter text = new StringWriter();
        try {
            all.store(text, null);
            Folders.write(file, text.toString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
