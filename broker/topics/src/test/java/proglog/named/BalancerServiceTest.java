package proglog.named;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import proglog.LoggedLines;
import proglog.named.v1.BalancerGrpc;
import proglog.named.v1.CatalogueState;
import proglog.named.v1.LogState;
import proglog.security.Action;
import proglog.security.Authorizer;
import proglog.security.Subject;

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
                        .putLogs(PartitionNames.GROUPS, LogState.getDefaultInstance())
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
