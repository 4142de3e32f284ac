package proglog.course.broker;

/// A record of a topic. Immutable.
public record Item(String key, String value) {

    @Override
    public String toString() {
        return "\"" + key + ": " + value + "\"";
    }
}
