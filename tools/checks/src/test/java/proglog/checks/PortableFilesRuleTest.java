package proglog.checks;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// No class of the product bypasses the rules of `PortableFiles`. Each list names the classes that
/// may make a call, so a test also fails if it has stopped seeing that call.
@Tag("rule")
final class PortableFilesRuleTest {

    // The launcher and the workbook run before the storage layer is built, and have `HeldFiles`.
    private static final String NO_PRODUCT =
            "proglog\\.(test|kafkatest|checks|launcher|learn|bench)\\..*";

    @Test
    void oneClassRenamesFiles() {
        assertThat(callersOf("java.nio.file.Files.move|java.io.File.renameTo"))
                .as("close the file, and call DurableFiles.rename or PortableFiles.move")
                .containsExactly("PortableFiles");
    }

    @Test
    void twoClassesLetJRaftRenameAListOfFiles() {
        assertThat(callersOf("com.alipay.*.LocalSnapshotMetaTable.saveToFile"))
                .as("make the call in PortableFiles.retry")
                .containsExactly("LinkedSnapshots", "SnapshotLinks");
    }

    @Test
    void twoClassesMapFiles() {
        assertThat(callersOf("java.nio.channels.FileChannel.map"))
                .as("a mapped file cannot be replaced, truncated or deleted: use MappedFile")
                .containsExactly("MappedFile", "Superseded");
    }

    // These have the file open only during one call, and no other thread deletes it meanwhile.
    @Test
    void fewClassesOpenAFileSoThatWindowsCannotDeleteIt() {
        assertThat(callersOf("java.io.(RandomAccessFile|File(In|Out)putStream).<init>"))
                .as("open it with Files or FileChannel, which let others delete it and its links")
                .containsExactly(
                        "CommitMark",
                        "DiskSpace",
                        "FileContents",
                        "ReservedSpace",
                        "SnapshotDownload",
                        "SnapshotStore",
                        "StableStore",
                        "Superseded");
    }

    private static List<String> callersOf(String members) {
        return MainClasses.ALL.stream()
                .filter(type -> !type.getName().matches(NO_PRODUCT))
                .filter(type ->
                        type.getAccessesFromSelf().stream().anyMatch(call -> isOf(call, members)))
                .map(JavaClass::getSimpleName)
                .sorted()
                .toList();
    }

    private static boolean isOf(JavaAccess<?> call, String members) {
        return (call.getTargetOwner().getName() + "." + call.getName()).matches(members)
                && !call.getTarget().getFullName().endsWith("(java.io.FileDescriptor)");
    }
}
