package proglog.consensus.jraft.internals;

import com.lmax.disruptor.DataProvider;
import com.lmax.disruptor.EventPoller;
import com.lmax.disruptor.InsufficientCapacityException;
import com.lmax.disruptor.RingBuffer;
import com.lmax.disruptor.Sequence;
import com.lmax.disruptor.SequenceBarrier;
import com.lmax.disruptor.Sequencer;
import java.util.Arrays;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Lets a Disruptor's ring give up its events, and creates each again when its slot is claimed.
/// Thread-safe.
///
/// A ring would create all its events at once, and those of JRaft's four rings would be most of the
/// memory of an idle group. This class takes the place of the ring's sequencer.
final class SparseRing implements Sequencer {

    private final Sequencer sequencer;
    private final @Nullable Object[] slots; // written under this
    private final int padding;
    private final Supplier<Object> events;

    private SparseRing(RingBuffer<?> ring, Supplier<Object> events) {
        this.sequencer = (Sequencer) PrivateMember.RING_SEQUENCER.get(ring);
        this.slots = (Object[]) PrivateMember.RING_SLOTS.get(ring);
        this.padding = (slots.length - ring.getBufferSize()) / 2;
        this.events = events;
    }

    static SparseRing install(RingBuffer<?> ring, Supplier<Object> events) {
        SparseRing sparse = new SparseRing(ring, events);
        PrivateMember.RING_SEQUENCER.set(ring, sparse);
        return sparse;
    }

    /// Drops all events, unless a slot after `handled` is claimed. A later claim waits for this
    /// method before it looks at its slot.
    synchronized void drop(Sequence handled) {
        if (handled.get() == sequencer.getCursor()) {
            Arrays.fill(slots, null);
        }
    }

    private synchronized long filled(long last, int count) {
        for (long claimed = last - count + 1; claimed <= last; claimed++) {
            int slot = padding + (int) (claimed & (getBufferSize() - 1));
            if (slots[slot] == null) {
                slots[slot] = events.get();
            }
        }
        return last;
    }

    @Override
    public long next() {
        return next(1);
    }

    @Override
    public long next(int count) {
        return filled(sequencer.next(count), count);
    }

    @Override
    public long tryNext() throws InsufficientCapacityException {
        return tryNext(1);
    }

    @Override
    public long tryNext(int count) throws InsufficientCapacityException {
        return filled(sequencer.tryNext(count), count);
    }

    @Override
    public void claim(long sequence) {
        sequencer.claim(filled(sequence, 1));
    }

    @Override
    public void publish(long sequence) {
        sequencer.publish(sequence);
    }

    @Override
    public void publish(long first, long last) {
        sequencer.publish(first, last);
    }

    @Override
    public boolean isAvailable(long sequence) {
        return sequencer.isAvailable(sequence);
    }

    @Override
    public void addGatingSequences(Sequence... gates) {
        sequencer.addGatingSequences(gates);
    }

    @Override
    public boolean removeGatingSequence(Sequence gate) {
        return sequencer.removeGatingSequence(gate);
    }

    @Override
    public SequenceBarrier newBarrier(Sequence... tracked) {
        return sequencer.newBarrier(tracked);
    }

    @Override
    public long getMinimumSequence() {
        return sequencer.getMinimumSequence();
    }

    @Override
    public long getHighestPublishedSequence(long first, long last) {
        return sequencer.getHighestPublishedSequence(first, last);
    }

    @Override
    public <T> EventPoller<T> newPoller(DataProvider<T> provider, Sequence... gates) {
        return sequencer.newPoller(provider, gates);
    }

    @Override
    public long getCursor() {
        return sequencer.getCursor();
    }

    @Override
    public int getBufferSize() {
        return sequencer.getBufferSize();
    }

    @Override
    public boolean hasAvailableCapacity(int count) {
        return sequencer.hasAvailableCapacity(count);
    }

    @Override
    public long remainingCapacity() {
        return sequencer.remainingCapacity();
    }
}
