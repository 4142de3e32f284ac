package proglog.security;

import java.io.FileInputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import proglog.Bytes;

/// The contents of a set of files, which were read one after the other. Immutable.
public record FileContents(Map<Path, Bytes> byFile) {

    /// The character that Java decodes invalid bytes to.
    static final String UNREADABLE = "\uFFFD";

    private static final int MAX_BYTES = 64 << 20;
    private static final String BYTE_ORDER_MARK = "\uFEFF";
    private static final char NO_BREAK_SPACE = '\u00A0'; // common in text copied from web pages

    public FileContents {
        byFile = Map.copyOf(byFile);
    }

    public static FileContents read(List<Path> files) throws IOException {
        Map<Path, Bytes> contents = new HashMap<>();
        for (Path file : files) {
            contents.put(file, readOne(file));
        }
        return new FileContents(contents);
    }

    /// The bytes of one of the files that were read.
    Bytes of(Path file) {
        Bytes bytes = byFile.get(file);
        if (bytes == null) {
            throw new IllegalArgumentException("%s is not among the files read".formatted(file));
        }
        return bytes;
    }

    /// The text of a file in UTF-8, or in UTF-16 with a byte-order mark, as spreadsheets save it.
    String text(Path file) {
        byte[] bytes = of(file).toByteArray();
        String text = new String(bytes, charset(bytes)).replace(NO_BREAK_SPACE, ' ');
        return text.startsWith(BYTE_ORDER_MARK) ? text.substring(1) : text;
    }

    /// The bytes of a file after `change` has edited ASCII in its text. What it leaves alone keeps
    /// its bytes, whatever their encoding is.
    public Bytes edited(Path file, UnaryOperator<String> change) {
        byte[] bytes = of(file).toByteArray();
        Charset found = charset(bytes);
        Charset lossless =
                found.equals(StandardCharsets.UTF_8) ? StandardCharsets.ISO_8859_1 : found;
        return Bytes.wrap(change.apply(new String(bytes, lossless)).getBytes(lossless));
    }

    // The client library has this class, and does not depend on Commons IO.
    private static Charset charset(byte[] text) {
        return switch (text.length < 2 ? 0 : ByteBuffer.wrap(text).getChar()) {
            case 0xFFFE -> StandardCharsets.UTF_16LE;
            case 0xFEFF -> StandardCharsets.UTF_16BE;
            default -> StandardCharsets.UTF_8;
        };
    }

    private static Bytes readOne(Path file) throws IOException {
        // Not a channel: an interrupt of the polling thread would close it.
        try (InputStream in = new FileInputStream(file.toFile())) {
            byte[] bytes = in.readNBytes(MAX_BYTES + 1);
            if (bytes.length > MAX_BYTES) {
                throw new IOException("%s is over %s bytes".formatted(file, MAX_BYTES));
            }
            return Bytes.wrap(bytes);
        } catch (FileNotFoundException failure) {
            throw new IOException("%s %s".formatted(file, explain(file)), failure);
        }
    }

    private static String explain(Path file) {
        if (Files.notExists(file)) {
            return "does not exist";
        }
        return Files.isDirectory(file) ? "is a directory" : "cannot be read: permission denied";
    }
}
