// breaks: RECOVERY
// in: Leader
void addFollower(String server) {
    followers.add(server);
    nextIndex.put(server, state.log().lastIndex() + 1);
    matchIndex.put(server, state.voters().contains(server) ? 0 : state.log().lastIndex());
}
