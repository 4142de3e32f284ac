package proglog.discovery;

import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.UnaryOperator;

/// Holds the current [MembershipView]. Threads can wait for the next one. Thread-safe.
final class ObservableView {

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private volatile MembershipView current =
            MembershipView.EMPTY; // written under lock, read without it

    MembershipView current() {
        return current;
    }

    /// Replaces the view, and returns the old one.
    MembershipView update(UnaryOperator<MembershipView> change) {
        lock.lock();
        try {
            MembershipView before = current;
            current = change.apply(before);
            changed.signalAll();
            return before;
        } finally {
            lock.unlock();
        }
    }

    /// Waits until the view differs from `known`.
    MembershipView awaitOtherThan(MembershipView known) throws InterruptedException {
        lock.lockInterruptibly();
        try {
            while (current.equals(known)) {
                changed.await();
            }
            return current;
        } finally {
            lock.unlock();
        }
    }
}
