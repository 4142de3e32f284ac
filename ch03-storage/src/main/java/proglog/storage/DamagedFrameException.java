package proglog.storage;

/// A store does not have the expected frame at a position.
///
/// Only for use in this package: the caller finds out whether it is a torn write or corruption.
public final class DamagedFrameException extends Exception {

    private static final long serialVersionUID = 1;

    private final transient Damage damage;

    public DamagedFrameException(long position, String expected, String found) {
        this(new Damage(position, expected, found));
    }

    private DamagedFrameException(Damage damage) {
        super(damage.toString());
        this.damage = damage;
    }

    public Damage damage() {
        return damage;
    }

    long position() {
        return damage.position();
    }
}
