package proglog.consensus.jraft.internals;

import com.alipay.sofa.jraft.storage.FileService;
import com.alipay.sofa.jraft.storage.io.FileReader;
import java.util.Map;
import java.util.Objects;

/// The readers from which JRaft serves snapshots to followers. It has no method that returns one.
public final class FileReaders {

    private FileReaders() {}

    /// The reader with `id`, which must be registered.
    public static FileReader find(long id) {
        var readers = (Map<?, ?>) PrivateMember.FILE_READERS.get(FileService.getInstance());
        return (FileReader) Objects.requireNonNull(readers.get(id));
    }
}
