package proglog.cli.remote;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import proglog.cli.FakeNode;
import proglog.topics.v1.ExpiryGrpc;

/// `servers`, against a node that cannot describe a hold, or the format.
final class ServersCommandTest {

    @TempDir private Path folder;

    @Test
    void saysNothingOfHoldsIfTheServerHasNone() throws IOException {
        try (FakeNode node = new FakeNode(folder)) {
            assertThat(node.rows(0, "servers")).noneMatch(row -> row.contains("hold"));
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"DEADLINE_EXCEEDED", "PERMISSION_DENIED", "INTERNAL", "UNIMPLEMENTED"})
    void saysWhyTheFormatIsUnknownUnlessTheServerHasNone(Status.Code failure) throws IOException {
        try (FakeNode node = new FakeNode(folder)) {
            node.failures.put("ListLogs ", failure.toStatus());

            assertThat(node.rows(0, "servers"))
                    .filteredOn(row -> row.matches(".*cannot tell the format.*: as scripted.*"))
                    .hasSize(failure == Status.Code.UNIMPLEMENTED ? 0 : 1);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"DEADLINE_EXCEEDED", "PERMISSION_DENIED", "INTERNAL"})
    void saysThatAHoldIsUnknown(Status.Code failure) throws IOException {
        try (FakeNode node = new FakeNode(folder, new ExpiryGrpc.ExpiryImplBase() {})) {
            node.failures.put("DescribeHold ", failure.toStatus());

            assertThat(node.rows(0, "servers"))
                    .endsWith(
                            "proglog: cannot tell whether deletion by age is on hold: as scripted;"
                                    + " see ./proglog topic expiry");
        }
    }
}
