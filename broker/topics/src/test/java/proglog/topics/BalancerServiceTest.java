package proglog.topics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import proglog.LoggedLines;
import proglog.security.Action;
import proglog.security.Authorizer;
import proglog.security.Subject;
import proglog.topics.access.CallerPermissions;
import proglog.topics.access.Permissions;
import proglog.topics.catalogue.PartitionNames;
import proglog.topics.v1.BalancerGrpc;
import proglog.topics.v1.CatalogueState;
import proglog.topics.v1.PartitionEntry;

final class BalancerServiceTest {

    private static final class OnlyTopics implements Authorizer {

        @Override
        public boolean permits(Subject subject, String object, Action action) {
            return object.startsWith(LOGS) && !object.equals(ACCESS);
        }

        @Override
        public long generation() {
            return 0;
        }
    }

    @Test
    void auditsACallerWhoMayNotMoveThePartitionOfTheGroups() {
        CallerPermissions permissions =
                new CallerPermissions(Permissions.of(new OnlyTopics(), new Subject("mover")));
        CatalogueState all =
                CatalogueState.newBuilder()
                        .putPartitions(PartitionNames.GROUPS, PartitionEntry.getDefaultInstance())
                        .build();
        var method = BalancerGrpc.getRebalanceMethod();
        try (LoggedLines audit = LoggedLines.of("proglog.audit")) {
            BalancerService.requirePermission(
                    CatalogueState.getDefaultInstance(), permissions, method);

            assertThatThrownBy(() -> BalancerService.requirePermission(all, permissions, method))
                    .hasMessage(
                            "PERMISSION_DENIED: mover is not permitted to manage groups/*; proglog"
                                    + " acl check says why");
            assertThat(audit.lines())
                    .containsOnlyOnce(
                            "INFO denied subject=\"mover\" action=manage object=\"groups/*\""
                                    + " method=\"named.v1.Balancer/Rebalance\"");
        }
    }
}
