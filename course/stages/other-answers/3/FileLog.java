package mylog.storage;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.LinkedBlockingQueue;
import proglog.course.Log;

/// Another design than the model answer: a writer thread, one checksum for each write, a sparse
/// index, numbered files that are renamed into place and stay open, and `DSYNC` instead of `force`.
public final class FileLog implements Log {

    private record Request(List<byte[]> values, CompletableFuture<Long> first) {}

    private static final Request STOP = new Request(List.of(), new CompletableFuture<>());

    private final Path folder;
    private final int segmentBytes;
    private final BlockingQueue<Request> requests = new LinkedBlockingQueue<>();
    private final List<Volume> volumes = new ArrayList<>(); // the writer's
    private final TreeMap<Long, Volume.Block> blocks = new TreeMap<>(); // guarded by this
    private final Thread writer = Thread.ofPlatform().daemon().unstarted(this::write);
    private long end; // guarded by this
    private boolean isClosed; // guarded by this

    private FileLog(Path folder, int segmentBytes) {
        this.folder = folder;
        this.segmentBytes = segmentBytes;
    }

    public static FileLog open(Path folder, int segmentBytes) throws IOException {
        FileLog log = new FileLog(Files.createDirectories(folder), segmentBytes);
        try {
            log.load();
        } catch (IOException e) {
            log.close();
            throw e;
        }
        log.writer.start();
        return log;
    }

    private void load() throws IOException {
        int count = 0;
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, "volume-*")) {
            for (Path _ : files) {
                count++;
            }
        }
        for (int number = 0; number < count; number++) {
            volumes.add(Volume.open(folder.resolve("volume-" + number)));
            volumes.getLast().scan(end(), number == count - 1).forEach(this::publish);
        }
        Path level = folder.toAbsolutePath().getRoot();
        syncNames(level);
        for (Path name : folder.toAbsolutePath()) {
            level = level.resolve(name);
            syncNames(level);
        }
    }

    private static void syncNames(Path folder) throws IOException {
        try (FileChannel names = FileChannel.open(folder)) {
            names.force(true);
        } catch (AccessDeniedException _) {
            // Windows opens no folder.
        }
    }

    @Override
    public long append(List<byte[]> values) throws IOException {
        Request request = new Request(values, new CompletableFuture<>());
        synchronized (this) {
            if (isClosed) {
                throw new IOException("the log is closed");
            }
            requests.add(request);
        }
        try {
            return request.first().join();
        } catch (CompletionException e) {
            throw new IOException(e.getCause());
        }
    }

    private void write() {
        Exception failure = null;
        for (boolean stops = false; !stops; ) {
            List<Request> group = new ArrayList<>();
            try {
                group.add(requests.take());
                requests.drainTo(group);
                stops = group.remove(STOP);
                if (failure == null && !group.isEmpty()) {
                    write(group);
                }
            } catch (IOException | InterruptedException | RuntimeException e) {
                failure = e;
            }
            if (failure != null) {
                for (Request request : group) {
                    request.first().completeExceptionally(failure);
                }
            }
        }
    }

    private void write(List<Request> group) throws IOException {
        long first = end();
        if (volumes.isEmpty() || volumes.getLast().size() >= segmentBytes) {
            volumes.add(Volume.create(folder.resolve("volume-" + volumes.size()), first));
            syncNames(folder);
        }
        List<byte[]> values = group.stream().flatMap(one -> one.values().stream()).toList();
        publish(volumes.getLast().append(values));
        for (Request request : group) {
            request.first().complete(first);
            first += request.values().size();
        }
    }

    private synchronized void publish(Volume.Block block) {
        blocks.put(end, block);
        end += block.count();
        notifyAll();
    }

    @Override
    public synchronized Optional<byte[]> read(long offset) throws IOException {
        if (offset < 0 || offset >= end) {
            return Optional.empty();
        }
        long first = blocks.floorKey(offset);
        return Optional.of(blocks.get(first).value((int) (offset - first)));
    }

    @Override
    public synchronized long end() {
        return end;
    }

    @Override
    public synchronized boolean await(long offset, Duration timeout) throws InterruptedException {
        long deadline = System.nanoTime() + NANOSECONDS.convert(timeout);
        while (offset >= end && deadline - System.nanoTime() > 0) {
            NANOSECONDS.timedWait(this, deadline - System.nanoTime());
        }
        return offset < end;
    }

    @Override
    public void close() throws IOException {
        synchronized (this) {
            isClosed = true;
            requests.add(STOP);
        }
        try {
            writer.join();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        for (Volume volume : volumes) {
            volume.close();
        }
    }
}
