package proglog.torture;

/// The retention of a run, and the sizes that follow from it. Immutable.
///
/// @param retainBytes the setting `retain-bytes`; 0 keeps all records
record DiskBudget(long retainBytes) {

    static final long MEBIBYTE = 1024 * 1024;

    // The most that a record counts towards the limit beside its value.
    private static final long MOST_PER_RECORD = 68;

    /// Keeps all records.
    static final DiskBudget UNLIMITED = new DiskBudget(0);

    DiskBudget {
        if (retainBytes < 0) {
            throw new IllegalArgumentException(
                    "--retain is %s, must be 0 or more".formatted(retainBytes / MEBIBYTE));
        }
    }

    boolean isLimited() {
        return retainBytes > 0;
    }

    long segmentBytes() {
        return isLimited() ? retainBytes / 8 : MEBIBYTE;
    }

    long snapshotBytes() {
        return isLimited() ? retainBytes / 4 : MEBIBYTE / 4;
    }

    /// The most that the files of a healthy node may have: the bound of docs/development/engines.md
    /// under load, with one backup or snapshot on its way.
    long maxBytes() {
        return isLimited() ? 5 * retainBytes / 2 + 4 * MEBIBYTE : Long.MAX_VALUE;
    }

    /// Whether a node may have `log`: it has all records, or as many as the limit says.
    boolean isKeptBy(RangeReading log) {
        long counted = log.valueBytes() + MOST_PER_RECORD * (log.next() - log.first());
        return log.first() == 0 || (isLimited() && counted >= retainBytes);
    }

    /// Whether retention explains that a backup begins at `first`, and has only `valueBytes`. It
    /// lacks the records after its snapshot, which have counted towards the limit.
    boolean explains(long first, long valueBytes) {
        return first == 0 || (isLimited() && valueBytes >= retainBytes / 4);
    }
}
