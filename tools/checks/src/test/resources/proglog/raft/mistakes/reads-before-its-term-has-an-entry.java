// breaks: LINEARIZABILITY
// in: LinearizableReads
void add(ReadIndex request) {
    waiting.add(new Waiting(request, state.commitIndex(), leader.calls().last()));
    hasNew = true;
}
