package proglog.agent;

import java.io.IOException;
import java.util.List;
import proglog.consensus.ClusterNode;
import proglog.consensus.NodeWiring;
import proglog.console.Console;
import proglog.console.RejectionPage;
import proglog.console.SettingView;
import proglog.http.Filter;
import proglog.observability.AdminServer;
import proglog.observability.Telemetry;
import proglog.security.Security;
import proglog.topics.access.StoredAccess;

/// Puts the admin port of a node together.
final class AdminPort {

    private AdminPort() {}

    static AdminServer start(
            AgentConfig config, Security clients, NodeWiring wiring, StoredAccess stored)
            throws IOException {
        config.admin().tokens().requireValid();
        Filter acl =
                new EarlyGate(
                        new LogGate(clients.rules(), config.admin().isOpen()),
                        () -> stored.known().isPresent());
        Filter gate = new CredentialGate(config.admin(), acl);
        return AdminServer.start(
                        config.admin().bind(),
                        wiring.health(),
                        wiring.telemetry().prometheus()::scrape,
                        (request, next) -> new RejectionPage().apply(request, gate.before(next)),
                        clients.tls()::acceptOperator)
                .route("/traces", wiring.telemetry().traces());
    }

    static Console console(
            AgentConfig config,
            List<SettingView> settings,
            AdminServer admin,
            Telemetry telemetry) {
        ClusterNode self = config.node().self();
        return Console.of(
                self.name(),
                config.admin().console(self, admin.address().getPort()),
                telemetry.prometheus()::scrape,
                config.data(),
                settings);
    }
}
