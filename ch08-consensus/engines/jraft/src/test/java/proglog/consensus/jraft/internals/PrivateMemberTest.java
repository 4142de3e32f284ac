package proglog.consensus.jraft.internals;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.storage.LogManager;
import com.alipay.sofa.jraft.storage.impl.LogManagerImpl;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotExecutorImpl;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import proglog.consensus.jraft.rpc.JRaftOptions;

final class PrivateMemberTest {

    private static final ClassLoader LIBRARIES = PrivateMember.class.getClassLoader();

    @Test
    void theLibrariesHaveEveryMember() {
        assertThat(PrivateMember.findAll(LIBRARIES)).containsOnlyKeys(PrivateMember.values());
    }

    @Test
    void namesAllThatAnotherVersionLacksAndNothingElse() {
        ClassLoader other =
                new ClassLoader(LIBRARIES) {
                    @Override
                    public Class<?> loadClass(String name) throws ClassNotFoundException {
                        if (name.endsWith(".Replicator")) {
                            throw new ClassNotFoundException(name);
                        }
                        return super.loadClass(name);
                    }
                };

        assertThatIllegalStateException()
                .isThrownBy(() -> PrivateMember.requireAll(PrivateMember.findAll(other)))
                .withMessageContaining("does not support this version of JRaft")
                .withMessageContaining("'State state' of com.alipay.sofa.jraft.core.Replicator")
                .withMessageContaining("'void block(long, int)' of")
                .withMessageNotContaining("NodeImpl");
    }

    @Test
    void overridesOneMethodAndPassesTheOthersOn() {
        var snapshots = new SnapshotExecutorImpl();
        PrivateMember field = PrivateMember.SNAPSHOT_LOG_MANAGER;
        List<Object> calls = new ArrayList<>();
        field.set(snapshots, new LogManagerImpl());
        field.override(snapshots, PrivateMember.SET_SNAPSHOT, meta -> calls.add(meta[0]));

        var log = (LogManager) field.get(snapshots);
        log.setSnapshot(SnapshotMeta.getDefaultInstance());

        assertThat(log.getFirstLogIndex()).isZero();
        assertThat(calls).containsExactly(SnapshotMeta.getDefaultInstance());
    }

    @BeforeAll
    static void sizeJRaft() {
        JRaftOptions.setSystemProperties();
    }
}
