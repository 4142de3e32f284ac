// breaks: ELECTION_SAFETY, LEADER_COMPLETENESS
// in: Candidate
boolean hasWon(RequestVote.Reply reply) {
    if (reply.voteGranted()) {
        votes.add(reply.from() + votes.size());
    }
    return votes.size() > state.voters().servers().size() / 2;
}
