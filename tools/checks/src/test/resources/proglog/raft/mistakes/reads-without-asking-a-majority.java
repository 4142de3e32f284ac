// breaks: LINEARIZABILITY
// in: LinearizableReads
void proceed() {
    while (!waiting.isEmpty()) {
        Waiting read = waiting.remove();
        state.send(
                read.request().from(),
                new ReadIndex.Reply(
                        state.currentTerm(),
                        state.id(),
                        read.request().read(),
                        read.readIndex()));
    }
}
