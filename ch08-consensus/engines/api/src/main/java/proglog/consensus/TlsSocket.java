package proglog.consensus;

import static javax.net.ssl.SSLEngineResult.HandshakeStatus.NEED_TASK;
import static javax.net.ssl.SSLEngineResult.HandshakeStatus.NEED_WRAP;
import static javax.net.ssl.SSLEngineResult.HandshakeStatus.NOT_HANDSHAKING;

import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import jdk.net.ExtendedSocketOptions;

/// TLS on a socket whose writers never block. Any thread sends and closes; one thread reads.
///
/// The sending thread encrypts and writes by itself, so no other thread wakes. What the socket does
/// not accept at once stays in a backlog, unencrypted and uncopied. The reading thread writes the
/// backlog while it waits for bytes. The one lock guards the sending side, and is never held while
/// a thread waits.
final class TlsSocket implements Closeable {

    /// The maximum number of messages in the backlog. The senders must bound the number of bytes.
    static final int MAX_BACKLOG = 8_192;

    private static final int BUFFER_BYTES = 256 * 1024;
    private static final int BUFFERS_AT_ONCE = 64;
    private static final long STUCK_NANOS = Duration.ofSeconds(2).toNanos();

    private final SocketChannel socket;
    private final SSLEngine tls;
    private final Selector selector;
    private final SelectionKey key;
    private final int recordBytes;

    // Owned by the reading thread. The JDK's ciphers are fast on arrays only.
    private final ByteBuffer received = ByteBuffer.allocate(BUFFER_BYTES).flip();
    private final ByteBuffer decrypted;
    private boolean isDrained; // the last read took all that the socket had

    private final ReentrantLock lock = new ReentrantLock(true);
    private final Backlog backlog = new Backlog(); // guarded by lock
    private final AtomicBoolean isWriteDue = new AtomicBoolean();
    private long writtenNanos = System.nanoTime(); // of the last progress; guarded by lock
    private final ByteBuffer encrypted = ByteBuffer.allocate(BUFFER_BYTES); // guarded by lock
    // For an array, the JDK would keep native memory of this size in every thread that sends.
    private final ByteBuffer unsent = ByteBuffer.allocateDirect(BUFFER_BYTES).flip(); // the same
    private volatile boolean isBehind; // the socket is full; written under lock

    private TlsSocket(SocketChannel socket, SSLEngine tls, Selector selector) throws IOException {
        this.socket = socket;
        this.tls = tls;
        this.selector = selector;
        this.key = socket.register(selector, SelectionKey.OP_READ);
        this.recordBytes = tls.getSession().getPacketBufferSize();
        this.decrypted = ByteBuffer.allocate(2 * recordBytes).flip();
    }

    /// Takes over a connected socket, before or after the handshake of `tls`.
    static TlsSocket on(SocketChannel socket, SSLEngine tls) throws IOException {
        socket.configureBlocking(false);
        socket.setOption(StandardSocketOptions.TCP_NODELAY, true);
        // Keepalives hold an idle connection in routers' tables, and detect a dead peer.
        socket.setOption(StandardSocketOptions.SO_KEEPALIVE, true);
        if (socket.supportedOptions().contains(ExtendedSocketOptions.TCP_KEEPIDLE)) {
            socket.setOption(ExtendedSocketOptions.TCP_KEEPIDLE, 10);
            socket.setOption(ExtendedSocketOptions.TCP_KEEPINTERVAL, 2);
            socket.setOption(ExtendedSocketOptions.TCP_KEEPCOUNT, 3);
        }
        Selector selector = Selector.open();
        try {
            return new TlsSocket(socket, tls, selector);
        } catch (IOException | RuntimeException failure) {
            selector.close();
            throw failure;
        }
    }

    /// Performs the client's handshake, on the reading thread.
    void handshake(Duration patience) throws IOException {
        tls.beginHandshake();
        for (settle(); tls.getHandshakeStatus() != NOT_HANDSHAKING; settle()) {
            decrypt(decrypted.compact(), patience);
            decrypted.flip();
        }
    }

    /// Sends `parts` one after the other. They must not change afterwards.
    void send(ByteBuffer... parts) throws IOException {
        queue(this, parts);
        write();
    }

    /// Adds a message of `sender` to the [Backlog], for the next write.
    void queue(Object sender, ByteBuffer... parts) throws IOException {
        lock.lock();
        try {
            if (backlog.size() >= MAX_BACKLOG) {
                throw new IOException("the peer has stopped reading");
            }
            backlog.add(sender, parts);
        } finally {
            lock.unlock();
        }
    }

    /// Writes the backlog, unless the socket is full.
    void write() throws IOException {
        if (!isBehind) {
            flush();
        }
    }

    /// Lets `writer` write all that is queued by then. A failure closes the socket.
    void writeOn(Executor writer) {
        if (!isWriteDue.getAndSet(true)) {
            writer.execute(() -> {
                isWriteDue.set(false);
                try {
                    write();
                } catch (IOException _) {
                    abort();
                }
            });
        }
    }

    // Writes as much as the socket accepts.
    private void flush() throws IOException {
        lock.lock();
        try {
            while (isWritten() && (!backlog.isEmpty() || tls.getHandshakeStatus() == NEED_WRAP)) {
                encrypt();
                if (!backlog.isEmpty() && lock.hasQueuedThreads()) {
                    letOthersQueue();
                }
            }
            if (isBehind != unsent.hasRemaining()) {
                isBehind = unsent.hasRemaining();
                key.interestOps(SelectionKey.OP_READ | (isBehind ? SelectionKey.OP_WRITE : 0));
                selector.wakeup();
            }
        } catch (CancelledKeyException _) {
            throw new ClosedChannelException();
        } finally {
            lock.unlock();
        }
    }

    // A small message must get into the backlog before megabytes of the backlog are written.
    @SuppressWarnings("LockNotBeforeTry") // the caller unlocks
    private void letOthersQueue() {
        lock.unlock();
        lock.lock();
    }

    private boolean isWritten() throws IOException {
        if (unsent.hasRemaining() && socket.write(unsent) > 0) {
            writtenNanos = System.nanoTime();
        }
        return !unsent.hasRemaining();
    }

    private void encrypt() throws IOException {
        ByteBuffer[] parts = backlog.front(BUFFERS_AT_ONCE);
        encrypted.clear();
        do {
            check(tls.wrap(parts, encrypted));
        } while (parts.length > 0
                && parts[parts.length - 1].hasRemaining()
                && encrypted.remaining() >= recordBytes);
        backlog.advance();
        unsent.clear().put(encrypted.flip()).flip();
    }

    /// Fills `target`. Fails when no byte has arrived for `patience`; zero means no limit.
    void read(ByteBuffer target, Duration patience) throws IOException {
        while (target.hasRemaining()) {
            if (decrypted.hasRemaining()) {
                int bytes = Math.min(decrypted.remaining(), target.remaining());
                target.put(decrypted.array(), decrypted.position(), bytes);
                decrypted.position(decrypted.position() + bytes);
            } else if (target.remaining() >= recordBytes) {
                decrypt(target, patience);
            } else {
                decrypt(decrypted.clear(), patience);
                decrypted.flip();
            }
        }
    }

    // Decrypts one TLS record, which may be a control message such as a key update.
    private void decrypt(ByteBuffer target, Duration patience) throws IOException {
        if (!received.hasRemaining()) {
            receive(patience);
        }
        SSLEngineResult result = tls.unwrap(received, target);
        if (result.getStatus() == SSLEngineResult.Status.BUFFER_UNDERFLOW) {
            receive(patience);
            return;
        }
        check(result);
        if (result.getHandshakeStatus() != NOT_HANDSHAKING) {
            // If the socket is full, the response to a key update follows with the backlog. To wait
            // for room here would deadlock with a peer that does the same.
            settle();
        }
    }

    // Performs the TLS steps that need no more input from the peer.
    private void settle() throws IOException {
        runTasks();
        flush();
    }

    private void check(SSLEngineResult result) throws IOException {
        if (result.getStatus() != SSLEngineResult.Status.OK) {
            throw new EOFException("TLS has ended: " + result.getStatus());
        }
        if (result.getHandshakeStatus() == NEED_TASK) {
            runTasks();
        }
    }

    private void runTasks() {
        for (Runnable task = tls.getDelegatedTask(); task != null; task = tls.getDelegatedTask()) {
            task.run();
        }
    }

    private void receive(Duration patience) throws IOException {
        received.compact();
        int bytes;
        do {
            if (isDrained) {
                await(patience);
            }
            if (isBehind) {
                flush();
            }
            bytes = socket.read(received);
            isDrained = received.hasRemaining();
        } while (bytes == 0);
        received.flip();
        if (bytes < 0) {
            throw new EOFException("the other end has closed the connection");
        }
    }

    private void await(Duration patience) throws IOException {
        long begin = System.nanoTime();
        try {
            if (selector.select(_ -> {}, patience.toMillis()) == 0
                    && patience.isPositive()
                    && System.nanoTime() - begin >= patience.toNanos()
                    && selector.selectNow(_ -> {}) == 0) { // this process may have been paused
                throw new SocketTimeoutException("silent for %s s".formatted(patience.toSeconds()));
            }
        } catch (ClosedSelectorException _) {
            throw new ClosedChannelException();
        }
    }

    /// Releases all buffers of `sender`. Closes a socket that has accepted no byte for seconds.
    void release(Object sender) {
        lock.lock();
        try {
            if (isBehind && System.nanoTime() - writtenNanos > STUCK_NANOS) {
                abort();
            }
            backlog.release(sender);
        } finally {
            lock.unlock();
        }
    }

    /// As [#close], but it cannot fail.
    void abort() {
        try {
            close();
        } catch (IOException _) {
            // The socket counts as closed nevertheless.
        }
    }

    boolean isOpen() {
        return socket.isOpen();
    }

    /// Closes the connection at once, and aborts a pending read. Afterwards no sender's buffer is
    /// in use.
    @Override
    public void close() throws IOException {
        lock.lock();
        try (selector) {
            backlog.clear();
            socket.close();
        } finally {
            lock.unlock();
        }
    }
}
