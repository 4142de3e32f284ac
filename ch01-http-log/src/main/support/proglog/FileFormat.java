package proglog;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/// The formats in which people keep files, recognized by their first bytes. A command that gets one
/// of them in place of its input names the format, and the command that reads it.
public enum FileFormat {
    GZIP("a gzip file", ".gz", "gzip -dc", "\\x1f\\x8b\\x08"),
    // pzstd begins with a skippable frame.
    ZSTD("a zstd file", ".zst", "zstd -dc", "\\x28\\xb5\\x2f\\xfd|\\x50\\x2a\\x4d\\x18"),
    XZ("an xz file", ".xz", "xz -dc", "\\xfd7zXZ\\x00"),
    BZIP2("a bzip2 file", ".bz2", "bzip2 -dc", "BZh[1-9]1AY&SY"),
    LZ4("an lz4 file", ".lz4", "lz4 -dc", "\\x04\\x22\\x4d\\x18"),
    ZIP("a zip archive", ".zip", "unzip -p", "PK\\x03\\x04"),
    SEVEN_ZIP("a 7z archive", ".7z", "7z x -so", "7z\\xbc\\xaf\\x27\\x1c"),
    TAR("a tar archive", ".tar", "tar -xOf", ".{257}ustar(\\x00|  \\x00)"),
    /// Of a cluster; see chapter 10.
    BACKUP("a backup", ".backup", "proglog restore --from", "PLBK\\x00");

    /// The number of first bytes that tell all formats apart.
    public static final int HEAD_BYTES = 512;

    private final String description;
    private final String suffix;
    private final String reader;
    private final Pattern magic;

    FileFormat(String description, String suffix, String reader, String magic) {
        this.description = description;
        this.suffix = suffix;
        this.reader = reader;
        this.magic = Pattern.compile(magic, Pattern.DOTALL);
    }

    /// The format of a file that begins with `head`.
    public static Optional<FileFormat> of(byte[] head) {
        String bytes = new String(head, StandardCharsets.ISO_8859_1);
        return Arrays.stream(values())
                .filter(format -> format.magic.matcher(bytes).lookingAt())
                .findFirst();
    }

    /// The format that the name of `file` promises.
    public static Optional<FileFormat> ofName(Path file) {
        String name = file.toString().toLowerCase(Locale.ROOT);
        return Arrays.stream(values()).filter(format -> name.endsWith(format.suffix)).findFirst();
    }

    /// Such as `a gzip file`.
    public String description() {
        return description;
    }

    /// The shell command that reads `file`, which is empty for a pipe. Except for a backup, it
    /// writes the content to standard output.
    public String reader(Optional<Path> file) {
        return file.map(path -> ShellCommand.of(reader).argument(path).toString())
                .orElse(reader + " <file>");
    }
}
