package proglog.kafka.protocol;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.util.Collections;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.DescribeGroupsRequest;
import org.apache.kafka.common.requests.RequestHeader;
import org.junit.jupiter.api.Test;

final class RequestFieldsTest {

    @Test
    void rejectsARequestThatIsAllEmptyNames() {
        DescribeGroupsRequestData names =
                new DescribeGroupsRequestData()
                        .setGroups(Collections.nCopies(Limits.FIELDS_OF_A_REQUEST, ""));
        ByteBuffer frame =
                new DescribeGroupsRequest.Builder(names)
                        .build((short) 5)
                        .serializeWithHeader(
                                new RequestHeader(ApiKeys.DESCRIBE_GROUPS, (short) 5, "", 1));

        assertThatThrownBy(() -> Wire.read(Unpooled.wrappedBuffer(frame)))
                .hasMessageContaining("of size 100000");
    }
}
