package proglog.consensus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Background;
import proglog.Deadline;

/// The id of the log: given once, kept as a position, and shown to no consumer.
final class LogIdentityTest {

    @Test
    void theFirstLeaderGivesTheIdAndTheNextKeepsIt(@TempDir Path folder) throws IOException {
        try (ScriptedNode node = ScriptedNode.start(TestCertificates.make(folder), "a");
                var _ = LogIdentity.start(node.log())) {
            assertThat(node.log().positions().logId()).isZero();

            node.consensus().commitAtOnce();
            node.consensus().lead(1);
            Background.until(() -> node.log().positions().logId() != 0);
            long first = node.log().positions().logId();
            node.consensus().lead(2);

            try (var _ = LogIdentity.start(node.log())) {
                Positions positions = node.log().positions();
                positions.save("reader", 0, Deadline.never());
                assertThat(node.log().positions().logId()).isEqualTo(first);
                assertThat(positions.all(Deadline.never())).containsOnlyKeys("reader");
                assertThatThrownBy(() -> positions.save(SavedPositions.LOG_ID, 1, Deadline.never()))
                        .isInstanceOf(IllegalArgumentException.class);
            }
        }
    }

    @Test
    void aSnapshotKeepsItHoweverManyNamesFollow() throws IOException {
        SavedPositions before = new SavedPositions();
        PositionCommand id = PositionCommand.decode(PositionCommand.newLogId());
        before.save(id);
        for (int name = 0; name <= Positions.MAX_NAMES; name++) {
            before.save(new PositionCommand("reader " + name, name));
        }
        ByteArrayOutputStream snapshot = new ByteArrayOutputStream();
        before.writeTo(new DataOutputStream(snapshot));

        SavedPositions after = new SavedPositions();
        after.readFrom(new DataInputStream(new ByteArrayInputStream(snapshot.toByteArray())));

        assertThat(after.find(SavedPositions.LOG_ID)).hasValue(id.offset());
        assertThat(after.all()).hasSize(Positions.MAX_NAMES).isEqualTo(before.all());
    }
}
