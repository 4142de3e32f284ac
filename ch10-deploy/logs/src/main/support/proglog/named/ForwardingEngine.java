package proglog.named;

import java.io.IOException;
import proglog.consensus.Consensus;
import proglog.consensus.Engine;
import proglog.consensus.StateMachine;
import proglog.storage.SegmentedLogConfig;

/// Has the qualities of another engine, for a subclass that starts it in its own way.
abstract class ForwardingEngine implements Engine {

    private final Engine other;

    ForwardingEngine(Engine other) {
        this.other = other;
    }

    /// `engine`, which then also replicates `rider`.
    static Engine with(Rider rider, Engine engine) {
        return new ForwardingEngine(engine) {
            @Override
            public <R> Consensus<R> start(StateMachine<R> machine) throws IOException {
                return engine.start(rider.beside(machine));
            }
        };
    }

    @Override
    public boolean keepsOrder() {
        return other.keepsOrder();
    }

    @Override
    public boolean lendsLog() {
        return other.lendsLog();
    }

    @Override
    public SegmentedLogConfig copies() {
        return other.copies();
    }
}
