package proglog.torture.transactions;

/// Names one record of the run, and is that record's value. Immutable.
///
/// @param transaction the number of its transaction, which is unique in the run
/// @param index its place among the writes of that transaction
record WriteId(long transaction, int index) {

    /// Stands for a value that no producer of the run writes.
    static final WriteId FOREIGN = new WriteId(-1, 0);

    static WriteId parse(String value) {
        if (!value.matches("\\d{1,18}\\.\\d{1,9}")) {
            return FOREIGN;
        }
        int dot = value.indexOf('.');
        return new WriteId(
                Long.parseLong(value.substring(0, dot)),
                Integer.parseInt(value.substring(dot + 1)));
    }

    @Override
    public String toString() {
        return transaction + "." + index;
    }
}
