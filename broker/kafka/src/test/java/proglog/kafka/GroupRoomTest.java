package proglog.kafka;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.function.LongConsumer;
import org.apache.kafka.common.errors.CoordinatorLoadInProgressException;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class GroupRoomTest {

    private final GroupRoom room = new GroupRoom();

    private static void assertLimit(int multiple, LongConsumer require) {
        require.accept(multiple * Limits.GROUPS_BYTES);
        assertThatThrownBy(() -> require.accept(multiple * Limits.GROUPS_BYTES + 1))
                .isInstanceOf(CoordinatorLoadInProgressException.class);
    }

    @ParameterizedTest
    @CsvSource({
        "false, true, true, 1",
        "true, true, true, 2",
        "false, false, false, 2",
        "false, true, false, 3",
        "true, false, false, 4"
    })
    void rejectsTheCommitsOfEstablishedGroupsLast(
            boolean hasCommits, boolean isMember, boolean isBulky, int multiple) {
        var claim = GroupRoom.Claim.of(hasCommits, isMember, isBulky);
        assertLimit(
                multiple,
                bytes -> room.requireStored(bytes, claim, Errors.COORDINATOR_LOAD_IN_PROGRESS));
    }

    @ParameterizedTest
    @CsvSource({"false, false, 1", "true, false, 2", "true, true, 3"})
    void rejectsTheirMembersLast(boolean hasCommits, boolean isMember, int multiple) {
        assertLimit(multiple, bytes -> room.requireMembers(bytes, hasCommits, isMember));
    }
}
