package proglog.topics;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Instant;
import proglog.Bytes;
import proglog.OffsetRange;
import proglog.consensus.ConsensusConfig;
import proglog.consensus.LogExtension;
import proglog.consensus.StateMachine;
import proglog.consensus.jraft.NodeFiles;
import proglog.topics.catalogue.Catalogue;
import proglog.topics.catalogue.DefaultLogState;
import proglog.topics.catalogue.DiskAdmission;
import proglog.topics.v1.CatalogueState;

/// Reads the replicated state from the files of a node that is not running.
final class StoppedState {

    private StoppedState() {}

    /// The catalogue in the default log with the configuration `node`.
    static CatalogueState catalogue(ConsensusConfig node) throws IOException {
        Catalogue catalogue = new Catalogue(() -> {});
        replay(node, new DefaultLogState(catalogue, new DiskAdmission(), Instant::now));
        return catalogue.state();
    }

    /// Gives `state` its sections and commands from `log`, committed or not. It sees no batch.
    static void replay(ConsensusConfig log, LogExtension state) throws IOException {
        new NodeFiles(log.directory()).replay(log, state.beside(new NoRecords()));
    }

    private record NoRecords() implements StateMachine<OffsetRange> {

        @Override
        public OffsetRange apply(long index, Bytes command) {
            return new OffsetRange(0, 0);
        }

        @Override
        public void snapshot(OutputStream target) {}

        @Override
        public void restore(InputStream source) {}
    }
}
