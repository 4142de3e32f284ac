package proglog.console;

import java.util.List;
import proglog.console.v1.GetSettingsResponse;
import proglog.console.v1.GetStatusResponse;
import proglog.console.v1.Pace;
import proglog.console.v1.Rejection;
import proglog.console.v1.Segment;
import proglog.kafka.RejectedRequests;

/// Converts a node's status, settings and rejections to and from their gRPC messages.
final class StatusCodec {

    private StatusCodec() {}

    static GetStatusResponse encode(NodeStatus status) {
        GetStatusResponse.Builder message =
                GetStatusResponse.newBuilder()
                        .setName(status.name())
                        .setConsole(status.console())
                        .setRole(status.role())
                        .setTerm(status.term())
                        .setLeader(status.leader())
                        .setCommitIndex(status.commit())
                        .setAppliedIndex(status.applied())
                        .setLastIndex(status.last())
                        .setSnapshotIndex(status.snapshot())
                        .setFirstOffset(status.first())
                        .setNextOffset(status.next())
                        .putAllLag(status.lag())
                        .setPace(encode(status.pace()))
                        .setFreeBytes(status.disk().free())
                        .setDiskBytes(status.disk().total());
        status.segments().forEach(segment -> message.addSegments(encode(segment)));
        return message.build();
    }

    private static Pace encode(NodeStatus.Pace pace) {
        return Pace.newBuilder()
                .setAppended(pace.appended())
                .setAppendedBytes(pace.bytes())
                .setRead(pace.read())
                .setMedianSeconds(pace.median())
                .setSlowestSeconds(pace.slowest())
                .build();
    }

    private static Segment encode(NodeStatus.Segment segment) {
        return Segment.newBuilder()
                .setFirst(segment.first())
                .setNext(segment.next())
                .setBytes(segment.bytes())
                .build();
    }

    static NodeStatus decode(GetStatusResponse message) {
        return new NodeStatus(
                message.getName(),
                message.getConsole(),
                message.getRole(),
                message.getTerm(),
                message.getLeader(),
                message.getCommitIndex(),
                message.getAppliedIndex(),
                message.getLastIndex(),
                message.getSnapshotIndex(),
                message.getFirstOffset(),
                message.getNextOffset(),
                message.getLagMap(),
                message.getSegmentsList().stream().map(StatusCodec::decode).toList(),
                decode(message.getPace()),
                new NodeStatus.Disk(message.getFreeBytes(), message.getDiskBytes()));
    }

    static GetSettingsResponse encode(List<SettingView> settings) {
        GetSettingsResponse.Builder message = GetSettingsResponse.newBuilder();
        for (SettingView setting : settings) {
            message.addSettingsBuilder()
                    .setName(setting.name())
                    .setValue(setting.value())
                    .setOrigin(setting.origin());
        }
        return message.build();
    }

    static List<SettingView> decode(GetSettingsResponse message) {
        return message.getSettingsList().stream()
                .map(setting ->
                        new SettingView(setting.getName(), setting.getValue(), setting.getOrigin()))
                .toList();
    }

    static Rejection encode(RejectedRequests rejected) {
        return Rejection.newBuilder()
                .setClientId(rejected.clientId())
                .setRequest(rejected.request())
                .setTopic(rejected.topic())
                .setError(rejected.error())
                .setCount(rejected.count())
                .setLastMillis(rejected.lastMillis())
                .build();
    }

    static RejectedRequests decode(Rejection message) {
        return new RejectedRequests(
                message.getClientId(),
                message.getRequest(),
                message.getTopic(),
                message.getError(),
                message.getCount(),
                message.getLastMillis());
    }

    private static NodeStatus.Segment decode(Segment segment) {
        return new NodeStatus.Segment(segment.getFirst(), segment.getNext(), segment.getBytes());
    }

    private static NodeStatus.Pace decode(Pace pace) {
        return new NodeStatus.Pace(
                pace.getAppended(),
                pace.getAppendedBytes(),
                pace.getRead(),
                pace.getMedianSeconds(),
                pace.getSlowestSeconds());
    }
}
