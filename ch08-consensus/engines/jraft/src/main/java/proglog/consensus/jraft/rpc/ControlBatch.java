package proglog.consensus.jraft.rpc;

import io.grpc.MethodDescriptor;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import proglog.consensus.jraft.threads.GroupThreads;
import proglog.consensus.jraft.threads.Mailbox;
import proglog.consensus.jraft.threads.SharedTimer;

/// The requests or responses of many groups, as one message of [ControlStreams]. Immutable. Each
/// item is:
///
///     | group's length: 2 | group | frame's length: 4 | an RpcFrame |
record ControlBatch(List<Item> items) {

    static final MethodDescriptor<ControlBatch, ControlBatch> METHOD =
            MethodDescriptor.newBuilder(new Marshaller(), new Marshaller())
                    .setType(MethodDescriptor.MethodType.BIDI_STREAMING)
                    .setFullMethodName("proglog.consensus.Raft/ControlGroups")
                    .build();

    record Item(String group, RpcFrame frame) {}

    /// Collects items, and sends them as batches, one batch at a time. Thread-safe.
    static final class Sender {

        private final Consumer<ControlBatch> stream;
        private final Mailbox sending = new Mailbox(GroupThreads.WORKERS);
        private final List<Item> items = new ArrayList<>(); // guarded by this
        private boolean isDue; // the same

        Sender(Consumer<ControlBatch> stream) {
            this.stream = stream;
        }

        /// Sends `item` after `linger`, or with an earlier batch. Even without a linger, the
        /// workers first run the tasks that they have, which may add items.
        synchronized void add(Item item, Duration linger) {
            items.add(item);
            if (linger.isZero()) {
                flush();
            } else if (items.size() == 1) {
                SharedTimer.after(this::flush, linger.toNanos());
            }
        }

        private synchronized void flush() {
            if (!isDue && !items.isEmpty()) {
                isDue = true;
                sending.execute(() -> stream.accept(take()));
            }
        }

        private synchronized ControlBatch take() {
            ControlBatch batch = new ControlBatch(List.copyOf(items));
            items.clear();
            isDue = false;
            return batch;
        }
    }

    private static final class Marshaller implements MethodDescriptor.Marshaller<ControlBatch> {

        @Override
        public InputStream stream(ControlBatch batch) {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            try (DataOutputStream target = new DataOutputStream(bytes)) {
                for (Item item : batch.items()) {
                    target.writeUTF(item.group());
                    target.writeInt(item.frame().size());
                    target.write(item.frame().encode());
                }
            } catch (IOException impossible) {
                throw new UncheckedIOException(impossible);
            }
            return new ByteArrayInputStream(bytes.toByteArray());
        }

        @Override
        public ControlBatch parse(InputStream stream) {
            List<Item> items = new ArrayList<>();
            try (var source =
                    new DataInputStream(new ByteArrayInputStream(stream.readAllBytes()))) {
                while (source.available() > 0) {
                    String group = source.readUTF();
                    int length = source.readInt();
                    if (length < 0 || length > source.available()) {
                        throw new IOException(
                                "a frame of %s bytes, of which %s are there"
                                        .formatted(length, source.available()));
                    }
                    items.add(new Item(group, RpcFrame.decode(source.readNBytes(length))));
                }
            } catch (IOException failure) {
                throw new UncheckedIOException(failure);
            }
            return new ControlBatch(items);
        }
    }
}
