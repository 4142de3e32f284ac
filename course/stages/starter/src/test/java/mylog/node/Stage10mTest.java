package mylog.node;

import java.util.Set;
import proglog.consensus.Consensus;
import proglog.course.node.Census;
import proglog.course.node.FoundingChecks;

/// Stage empty-disks.
final class Stage10mTest extends FoundingChecks {

    @Override
    protected Census.Step decide(String self, Census census) {
        return Founding.decide(self, census);
    }

    @Override
    protected void forget(Consensus<?> raft, Set<String> empty) throws Exception {
        Founding.forget(raft, empty);
    }
}
