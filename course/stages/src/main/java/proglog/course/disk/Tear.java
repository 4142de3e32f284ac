package proglog.course.disk;

import java.util.Arrays;
import java.util.List;
import java.util.Random;

/// What a power cut does to the unsynced changes of one file. Some kinds split the unsynced bytes,
/// taken in the order in which they were written, into an earlier and a later part.
public enum Tear {
    /// No change reaches the disk.
    NOTHING,
    /// Every change reaches the disk.
    EVERYTHING,
    /// The earlier part reaches the disk.
    PREFIX,
    /// The file has its new size, and the earlier part. What it has grown by is zeros otherwise.
    ZEROS,
    /// The earlier part reaches the disk, and the later part is random bytes.
    GARBAGE,
    /// The later part reaches the disk without the earlier part.
    HOLE,
    /// The writes reach the disk, and the truncations do not.
    UNCUT,
    /// The earlier part reaches the disk, and the later part repeats the largest `int`.
    HUGE;

    /// Whether it matters where the bytes are split.
    public boolean splits() {
        return this == PREFIX || this == ZEROS || this == GARBAGE || this == HOLE || this == HUGE;
    }

    Content apply(Content synced, List<Node.Change> unsynced, int split) {
        Content content = synced;
        int before = 0;
        for (Node.Change change : unsynced) {
            if (!change.isTruncation()) {
                content =
                        write(content, change, Math.clamp(split - before, 0, change.bytes.length));
            } else if (this != NOTHING && this != UNCUT && (this != PREFIX || before <= split)) {
                content = change.applyTo(content);
            }
            before += change.bytes.length;
        }
        return content;
    }

    private Content write(Content content, Node.Change write, int split) {
        int position = write.position;
        byte[] earlier = Arrays.copyOf(write.bytes, split);
        byte[] later = Arrays.copyOfRange(write.bytes, split, write.bytes.length);
        Content grown = content.grown(position + write.bytes.length);
        return switch (this) {
            case NOTHING -> content;
            case EVERYTHING, UNCUT -> write.applyTo(content);
            case PREFIX -> content.written(position, earlier);
            case ZEROS -> grown.written(position, earlier);
            case HOLE -> grown.written(position + split, later);
            case HUGE -> {
                for (int i = 0; i < later.length; i++) {
                    later[i] = (byte) (i % Integer.BYTES == 0 ? 0x7f : 0xff);
                }
                yield grown.written(position, earlier).written(position + split, later);
            }
            case GARBAGE -> {
                new Random(31L * position + split).nextBytes(later);
                yield grown.written(position, earlier).written(position + split, later);
            }
        };
    }

    String describe(String file, int unsynced, int split) {
        String of = "Of the %s unsynced bytes of %s, ".formatted(unsynced, file);
        return switch (this) {
            case NOTHING -> "What was not synced of " + file + " is lost.";
            case EVERYTHING -> "What was not synced of " + file + " reaches the disk all the same.";
            case PREFIX -> of + "the first " + split + " reach the disk.";
            case ZEROS -> of + "the first " + split + " reach the disk; zeros follow.";
            case GARBAGE -> of + "the first " + split + " reach the disk; garbage follows.";
            case HUGE ->
                    of + "the first " + split + " reach the disk; the garbage 7f ff ff ff follows.";
            case HOLE -> of + "all but the first " + split + " reach the disk.";
            case UNCUT -> "The writes to " + file + " reach the disk; its truncation does not.";
        };
    }
}
