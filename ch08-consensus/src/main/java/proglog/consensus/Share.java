package proglog.consensus;

/// The part of a common limit that one holder may take, where nothing can be evicted without a
/// loss. It is a fraction of what all other holders leave. So a holder that never stops is the only
/// one to be rejected, and further such holders still leave room.
///
/// Internal: it is public for the broker, not for programs.
///
/// @param eighths that fraction
public record Share(int eighths) {

    /// The most that a holder may have of `limit`, if the `others` have so much together.
    public long of(long limit, long others) {
        return Math.max(0, limit - others) * eighths / 8;
    }

    /// The fraction of its share that a holder uses, if it has `own` of what `all` holders have.
    public double usage(long own, long limit, long all) {
        return (double) own / Math.max(1, of(limit, all - own));
    }

    /// What the names have in common that one program probably makes up, by a counter, a time or a
    /// UUID. `job-17` and `job-c3f0-9a` are of the family `job-#`, and `job-xk` is of `job-*`.
    public static String family(String name) {
        int end = 0;
        int lastWord = 0;
        for (; end < name.length() && !Character.isDigit(name.charAt(end)); end++) {
            lastWord = Character.isLetter(name.charAt(end)) ? lastWord : end + 1;
        }
        if (end == name.length()) {
            return name.substring(0, lastWord == 0 ? end : lastWord) + (lastWord == 0 ? "" : "*");
        }
        while (end > 0 && Character.digit(name.charAt(end - 1), 16) >= 0) {
            end--; // a hexadecimal number may begin with letters
        }
        return name.substring(0, lastWord == 0 ? end : lastWord) + "#";
    }
}
