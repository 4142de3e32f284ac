package proglog.raft.sim;

/// What must hold in a cluster: figure 3 of the paper, and what clients and operators rely on.
public enum RaftProperty {
    ELECTION_SAFETY("Election Safety", "at most one leader can be elected in a given term"),
    LEADER_APPEND_ONLY(
            "Leader Append-Only",
            "a leader never overwrites or deletes entries in its log; it only appends new entries"),
    LOG_MATCHING(
            "Log Matching",
            "if two logs contain an entry with the same index and term, then the logs are identical"
                    + " in all entries up through the given index"),
    LEADER_COMPLETENESS(
            "Leader Completeness",
            "if a log entry is committed in a given term, then that entry will be present in the"
                    + " logs of the leaders for all higher-numbered terms"),
    STATE_MACHINE_SAFETY(
            "State Machine Safety",
            "if a server has applied a log entry at a given index to its state machine, no other"
                    + " server will ever apply a different log entry for the same index"),
    LINEARIZABILITY(
            "Linearizability",
            "clients see one log, in which everything that was acknowledged before a request"
                    + " began comes before it"),
    RECOVERY(
            "Recovery",
            "when all servers run and all messages arrive, the cluster soon accepts appends and"
                    + " every voter applies them"),
    NO_FAILURE("Robustness", "no server fails by itself"),
    FIGURE_2("Figure 2", "each step of a server follows the rules of the paper's figure 2"),
    ECONOMY("Economy", "on a calm network, a cluster stays within the lesson's budgets");

    private final String title;
    private final String sentence;

    RaftProperty(String title, String sentence) {
        this.title = title;
        this.sentence = sentence;
    }

    /// Its name in the paper, if it has one there.
    public String title() {
        return title;
    }

    /// What it says.
    public String sentence() {
        return sentence;
    }
}
