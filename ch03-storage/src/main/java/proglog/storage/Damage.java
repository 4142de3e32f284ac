package proglog.storage;

/// A place in a file with unexpected content. Immutable.
///
/// @param position where it begins
/// @param expected the content it should have
/// @param found the content it has
public record Damage(long position, String expected, String found) {

    @Override
    public String toString() {
        return "position %s: expected %s, found %s".formatted(position, expected, found);
    }
}
