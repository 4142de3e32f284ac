package proglog.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

final class BacklogTest {

    private static final int LARGE = Backlog.SMALL_BYTES + 1;

    private final Backlog backlog = new Backlog();

    @Test
    void aSmallMessageOvertakesOnlyTheWaitingMessagesOfOtherSenders() {
        add("busy", 1, LARGE);
        add("busy", 2, LARGE);
        add("busy", 3, 10);
        add("quiet", 4, 10);

        assertThat(sendAll()).containsExactly(1, 4, 2, 3);
    }

    @Test
    void smallMessagesDoNotStarveALargeOne() {
        add("quiet", 1, 10);
        add("busy", 2, LARGE);
        add("quiet", 3, 10);

        assertThat(sendAll()).containsExactly(1, 2, 3);
    }

    @Test
    void aSenderThatLeavesMayReuseItsBytesAndTheOthersGoOn() {
        byte[] begun = add("leaving", 1, LARGE);
        add("leaving", 2, LARGE);
        add("staying", 3, LARGE);
        backlog.front(1)[0].position(100);

        backlog.release("leaving");
        Arrays.fill(begun, (byte) 9);

        assertThat(backlog.front(1)[0].remaining()).isEqualTo(LARGE - 100);
        assertThat(sendAll()).containsExactly(1, 3);
    }

    private byte[] add(String sender, int mark, int length) {
        byte[] bytes = new byte[length];
        Arrays.fill(bytes, (byte) mark);
        backlog.add(sender, ByteBuffer.wrap(bytes));
        return bytes;
    }

    private List<Integer> sendAll() {
        List<Integer> marks = new ArrayList<>();
        while (!backlog.isEmpty()) {
            ByteBuffer next = backlog.front(1)[0];
            marks.add((int) next.get());
            next.position(next.limit());
            backlog.advance();
        }
        return marks;
    }
}
