// caught by: SnapshotTest.installsManyPartsWithLargeNumbers
// symptom: after two billion entries, a server that has fallen behind never catches up
// in: SnapshotReceiver
private boolean write(InstallSnapshot request) {
    if (request.offset() == 0) {
        chunks.reset();
        lastIncludedIndex = (int) request.lastIncludedIndex();
    }
    boolean isNext =
            request.lastIncludedIndex() == lastIncludedIndex && request.offset() == chunks.size();
    if (isNext) {
        chunks.writeBytes(request.data().toByteArray());
    }
    return isNext;
}
