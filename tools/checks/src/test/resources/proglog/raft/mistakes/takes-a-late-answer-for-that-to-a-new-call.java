// breaks: LINEARIZABILITY
// in: CallNumbers
private static long first(long term) {
    return 0;
}
