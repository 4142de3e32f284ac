package proglog.torture;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;

/// A disk that can fill up and lose power: a file system in an image file. For many threads.
///
/// It is mounted so that the kernel delays writes for five minutes unless they are synced. A copy
/// of the image, made before unmounting, is what a disk holds after a power cut.
final class MountedDisk implements NodeDisk {

    private static final String FILL = "fill-";

    private final Path point;
    private final Path image;
    private final int mebibytes;
    private final Thread exitHook = new Thread(this::unmountAtTheEnd);
    private volatile boolean mounted; // written under this lock, and when the JVM exits
    private int fills; // guarded by this

    private MountedDisk(Path point, Path image, int mebibytes) {
        this.point = point;
        this.image = image;
        this.mebibytes = mebibytes;
    }

    /// Creates an empty file system in `directory` and mounts it.
    static MountedDisk open(Path directory, int mebibytes) throws IOException {
        MountedDisk disk =
                new MountedDisk(
                        Files.createDirectories(directory.resolve("disk")),
                        directory.resolve("disk.img"),
                        mebibytes);
        Runtime.getRuntime().addShutdownHook(disk.exitHook);
        disk.format();
        disk.mount();
        return disk;
    }

    @Override
    public Path data() {
        return point.resolve("data");
    }

    /// Takes the room that is left.
    synchronized void fill() throws IOException {
        Path fill = point.resolve(FILL + fills++);
        long free = Files.getFileStore(point).getUnallocatedSpace();
        // How much the file system needs for so large a file is not known in advance.
        for (long spare = 0; spare < free; spare = spare * 2 + 4096) {
            String bytes = String.valueOf(free - spare);
            if (SystemCommand.tryToRun("fallocate", "-l", bytes, fill.toString()).isEmpty()) {
                return;
            }
            Files.deleteIfExists(fill);
        }
    }

    /// Frees the space again.
    synchronized void free() throws IOException {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(point, FILL + "*")) {
            for (Path file : files) {
                Files.delete(file);
            }
        }
    }

    /// Forbids or permits changes in the directory `name` of the data.
    synchronized void setImmutable(String name, boolean isImmutable) throws IOException {
        Path directory = data().resolve(name);
        if (!Files.exists(directory)) {
            free(); // another fault may have left no room for it
            Files.createDirectory(directory);
        }
        SystemCommand.run("chattr", isImmutable ? "+i" : "-i", directory.toString());
    }

    /// Loses all unsynced data. No process may have a file open.
    synchronized void cutPower() throws IOException {
        Path copy = image.resolveSibling("copy.img");
        SystemCommand.run("cp", "--sparse=always", image.toString(), copy.toString());
        unmount();
        Files.delete(image);
        Files.move(copy, image);
        mount();
    }

    @Override
    public synchronized void wipe() throws IOException {
        unmount();
        Files.delete(image);
        format();
        mount();
    }

    private void format() throws IOException {
        SystemCommand.run("truncate", "-s", mebibytes + "M", image.toString());
        SystemCommand.run("mkfs.ext4", "-q", "-F", "-m", "0", image.toString());
    }

    private void mount() throws IOException {
        SystemCommand.run(
                "mount", "-t", "ext4", "-o", "loop,commit=300", image.toString(), point.toString());
        mounted = true;
        Files.createDirectories(data());
    }

    private void unmount() throws IOException {
        if (mounted) {
            if (!SystemCommand.tryToRun("umount", point.toString()).isEmpty()) {
                SystemCommand.run("umount", "-l", point.toString());
            }
            mounted = false;
        }
    }

    @Override
    public void close() throws IOException {
        Runtime.getRuntime().removeShutdownHook(exitHook);
        unmount();
    }

    private void unmountAtTheEnd() {
        try {
            unmount();
        } catch (IOException failure) {
            System.err.println("proglog torture: " + failure.getMessage());
        }
    }
}
