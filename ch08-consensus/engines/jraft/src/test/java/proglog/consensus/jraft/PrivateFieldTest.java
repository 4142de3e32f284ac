package proglog.consensus.jraft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import java.lang.invoke.MethodHandles;
import java.lang.reflect.Field;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// JRaft and its Disruptor have every private field that the adapter reaches by reflection. A node
/// reaches some of them only during a snapshot or after a failure.
final class PrivateFieldTest {

    @ParameterizedTest
    @CsvSource({
        "com.alipay.sofa.jraft.core.NodeImpl, fsmCaller logManager snapshotExecutor",
        "com.alipay.sofa.jraft.core.NodeImpl, replicatorGroup readOnlyService applyDisruptor",
        "com.alipay.sofa.jraft.core.FSMCallerImpl, fsmThread disruptor",
        "com.alipay.sofa.jraft.core.ReadOnlyServiceImpl, readIndexDisruptor",
        "com.alipay.sofa.jraft.core.ReadOnlyServiceImpl, scheduledExecutorService",
        "com.alipay.sofa.jraft.storage.FileService, fileReaderMap",
        "com.alipay.sofa.jraft.storage.impl.LogManagerImpl, lastSnapshotId disruptor",
        "com.alipay.sofa.jraft.storage.snapshot.SnapshotExecutorImpl, logManager loadingSnapshot",
        "com.lmax.disruptor.AbstractSequencer, waitStrategy",
        "com.lmax.disruptor.BatchEventProcessor, eventHandler exceptionHandler",
        "com.lmax.disruptor.RingBufferFields, sequencer",
        "com.lmax.disruptor.dsl.BasicExecutor, threads",
        "com.lmax.disruptor.dsl.Disruptor, consumerRepository executor",
        "com.lmax.disruptor.dsl.EventProcessorInfo, eventprocessor"
    })
    void theLibraryHasTheFields(Class<?> type, String names) {
        assertThat(Stream.of(type.getDeclaredFields()).map(Field::getName))
                .contains(names.split(" "));
    }

    @Test
    void aReplicatorHasTheMembersThatEndAPause() {
        assertThatNoException()
                .isThrownBy(() -> MethodHandles.lookup().ensureInitialized(ReplicatorPause.class));
    }
}
