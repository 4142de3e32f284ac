package proglog.consensus;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.Deadline;
import proglog.consensus.rejoin.Rejoin;
import proglog.discovery.AtomixMembership;
import proglog.discovery.ClusterChoice;
import proglog.discovery.Membership;
import proglog.security.MutualTls;
import proglog.text.ShellCommand;

/// Turns a disk that is corrupt, or whose committed entries the leader lacks, into an empty one,
/// which then rejoins. For one thread only, before the node starts.
///
/// The node first asks as one with an empty disk does ([Rejoin]). When it is admitted, the others
/// have a leader and a majority without it, and so every acknowledged record. Until then its files
/// may be the only ones with some record, and stay as they are.
final class Repair {

    private static final Logger logger = LoggerFactory.getLogger(Repair.class);
    private static final Duration ASK_PERIOD = Duration.ofMillis(200);
    private static final Duration ALONE = Duration.ofSeconds(10);
    private static final Duration LEADERLESS = Duration.ofSeconds(30);
    private static final int ELECTIONS = 5;

    private final NodeConfig config;
    private final MutualTls peers;
    private final DamagedFiles files;

    private Repair(NodeConfig config, MutualTls peers, DamagedFiles files) {
        this.config = config;
        this.peers = peers;
        this.files = files;
    }

    /// The repair of the node in `config`. Finishes one that a crash has interrupted.
    static Repair open(NodeConfig config, MutualTls peers) throws IOException {
        DamagedFiles files = new DamagedFiles(config.consensus().directory());
        files.finish();
        return new Repair(config, peers, files);
    }

    /// The corruption or the conflict that ended the node's last process, if any did.
    Optional<String> notedDamage() throws IOException {
        return files.noted();
    }

    /// Whether files were set aside. Such a node belongs to a cluster, and bootstraps none.
    boolean hasSetAside() throws IOException {
        return files.hasAny();
    }

    /// Sets the node's files aside because of `damage`, if the others go on without it within a
    /// limited time. Returns whether it did.
    boolean setAside(String damage) throws IOException {
        if (config.engine() == EngineKind.ATOMIX) { // its journal has other files
            return false;
        }
        String name = config.self().name();
        boolean isConflict = files.hasConflict();
        logger.warn(
                isConflict
                        ? "{} has a conflict, and is looking for a leader that has a majority"
                                + " without this node: {}"
                        : "{} has corrupt files, and is looking for a leader that has all"
                                + " records: {}",
                name,
                damage);
        if (!isAdmitted()) {
            logger.warn(
                    "{} keeps its files: it found no other nodes that form a majority without"
                            + " it",
                    name);
            files.forgetConflict(); // the next leader may have this node's entries
            return false;
        }
        Path aside = files.setAside();
        if (isConflict) {
            logger.error(
                    "{} has set its files aside in {}, and rejoins with an empty disk. The files"
                            + " may be the last copy of acknowledged records that the cluster"
                            + " has lost: read them with `{}`, append"
                            + " again what is missing, and then delete the directory",
                    name,
                    aside,
                    ShellCommand.of("proglog log dump --records").argument(aside.resolve("log")));
        } else {
            logger.error(
                    "{} has set its corrupt files aside in {}, and rejoins with an empty disk;"
                            + " check the disk, and delete those files",
                    name,
                    aside);
        }
        return true;
    }

    // The node does not listen for Raft meanwhile, so no leader gives it a vote again.
    private boolean isAdmitted() throws IOException {
        try (PeerNetwork network = PeerNetwork.open(peers, config.clusterId())) {
            ClusterChoice cluster =
                    Rejoin.fence(config.self(), files.directory(), network)
                            .identify(config.membership().clusterId(), true);
            AtomixMembership members =
                    AtomixMembership.joinChosen(config.membership(), peers, cluster);
            try {
                return awaitAdmission(members, network);
            } finally {
                members.stopWithoutLeaving();
            }
        }
    }

    private boolean awaitAdmission(Membership members, PeerNetwork network) {
        Duration elections = config.consensus().electionTimeout().multipliedBy(ELECTIONS);
        return Deadline.after(ALONE).poll(ASK_PERIOD, () -> members.members().size() > 1)
                && Deadline.after(LEADERLESS.plus(elections))
                        .poll(ASK_PERIOD, () -> Rejoin.isAdmitted(config.self(), members, network));
    }
}
