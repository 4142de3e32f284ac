package mylog.atomix;

import io.atomix.primitive.PrimitiveType;
import io.atomix.primitive.service.AbstractPrimitiveService;
import io.atomix.primitive.service.BackupInput;
import io.atomix.primitive.service.BackupOutput;
import io.atomix.primitive.service.ServiceExecutor;
import proglog.course.Log;

/// Your `LogMachine` as a service of Atomix (stage atomix-service). Not thread-safe.
public final class MachineService extends AbstractPrimitiveService<Void> {

    public MachineService(PrimitiveType<?, ?, ?> type, Log local) {
        super(type);
        throw new UnsupportedOperationException("stage atomix-service");
    }

    @Override
    protected void configure(ServiceExecutor executor) {}

    @Override
    public void backup(BackupOutput output) {}

    @Override
    public void restore(BackupInput input) {}
}
