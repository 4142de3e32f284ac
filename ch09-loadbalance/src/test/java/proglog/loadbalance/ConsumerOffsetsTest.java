package proglog.loadbalance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import proglog.cluster.v1.ListPositionsResponse;
import proglog.cluster.v1.SavePositionRequest;
import proglog.cluster.v1.SavePositionResponse;

/// What an operator sees of the committed offsets. The test is the server.
final class ConsumerOffsetsTest {
    private final ScriptedChannel channel = new ScriptedChannel();
    private final ConsumerOffsets offsets = new ConsumerOffsets(channel);

    @Test
    void listsThemAndSaysWhatIsLeftOut() {
        var list = ListPositionsResponse.newBuilder();
        list.addPositionsBuilder().setName("billing").setOffset(4);
        channel.willRespond(list.build(), list.build(), list.setOmission("no groups").build());
        var entries = List.of(new PositionList.Entry("billing", "", 4, false));

        assertThat(offsets.list()).isEqualTo(new PositionList(entries, "", ""));
        assertThat(offsets.listAvailable()).isEqualTo(new PositionList(entries, "", ""));
        assertThat(offsets.listAvailable()).isEqualTo(new PositionList(entries, "", "no groups"));
    }

    @Test
    void resetsOne() {
        channel.willRespond(SavePositionResponse.getDefaultInstance());

        offsets.reset("billing", 2);

        assertThat(channel.take().message())
                .isEqualTo(
                        SavePositionRequest.newBuilder().setName("billing").setOffset(2).build());
    }
}
