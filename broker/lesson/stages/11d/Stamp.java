package mylog.broker;

/// Tells a request from every other one, and is the same in its copies. Immutable.
record Stamp(String client, long number) {

    @Override
    public String toString() {
        return client + "/" + number;
    }
}
