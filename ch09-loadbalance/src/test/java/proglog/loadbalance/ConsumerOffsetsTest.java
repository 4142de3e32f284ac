package proglog.loadbalance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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
        List<String> omissions = new ArrayList<>();

        assertThat(offsets.all()).isEqualTo(Map.of("billing", 4L));
        assertThat(offsets.available(omissions::add)).isEqualTo(Map.of("billing", 4L));
        assertThat(offsets.available(omissions::add)).isEqualTo(Map.of("billing", 4L));
        assertThat(omissions).containsExactly("no groups");
    }

    @Test
    void aNameOfSeveralPrincipalsHasTheOwnOffsetOrElseTheLowest() {
        var list = ListPositionsResponse.newBuilder().setCaller("me");
        list.addPositionsBuilder().setName("a").setOffset(1).setIsReplaced(true);
        list.addPositionsBuilder().setName("a").setOffset(4).setOwner("you");
        list.addPositionsBuilder().setName("a").setOffset(5).setOwner("they");
        list.addPositionsBuilder().setName("b").setOffset(7).setOwner("me");
        list.addPositionsBuilder().setName("b").setOffset(6).setOwner("you");
        channel.willRespond(list.build());

        assertThat(offsets.all()).isEqualTo(Map.of("a", 4L, "b", 7L));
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
